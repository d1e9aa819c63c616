// The size of an element, for pictures that are laid out in pixels.
import { useLayoutEffect, useRef, useState } from "preact/hooks";

export function useSize() {
  const ref = useRef<HTMLDivElement>(null);
  const [size, setSize] = useState({ width: 0, height: 0 });
  useLayoutEffect(() => {
    const measure = () => setSize({ width: ref.current?.clientWidth ?? 0, height: ref.current?.clientHeight ?? 0 });
    const observer = new ResizeObserver(measure);
    measure();
    if (ref.current) observer.observe(ref.current);
    return () => observer.disconnect();
  }, []);
  return { ref, ...size };
}
