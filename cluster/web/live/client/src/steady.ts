// The second press of a double click goes to the same control as the first, or to none. Buttons keep
// their places, but a click may also close a panel or open another view, and so put something new
// under the pointer.
const [DOUBLE_MS, DOUBLE_PX] = [600, 8];
const CONTROLS = "button, a, summary, select, input, [role=button], [role=slider], .packet, .arrow";

export function ignoreStrayClicks() {
  let first: { press: PointerEvent; control: Element | null; text?: string | null } | undefined;
  let isStray = false;

  const swallow = (e: Event) => {
    e.preventDefault();
    e.stopPropagation();
  };

  const onPress = (press: PointerEvent) => {
    const control = (press.target as Element).closest(CONTROLS);
    const text = control?.textContent;
    isStray =
      !!first &&
      press.timeStamp - first.press.timeStamp < DOUBLE_MS &&
      Math.hypot(press.clientX - first.press.clientX, press.clientY - first.press.clientY) < DOUBLE_PX &&
      control !== first.control &&
      text !== first.text;

    if (isStray) swallow(press);
    else first = { press, control, text };
  };

  addEventListener("pointerdown", onPress, { capture: true });
  // A click by the keyboard has no press before it, and the detail 0.
  addEventListener("click", (e) => isStray && e.detail > 0 && swallow(e), { capture: true });
}
