# The curve of versus-etcd, latency against rate: with $form "table" in Markdown, with "svg" as a chart with logarithmic axes.
def median: sort | .[length / 2 | floor];
def shown: if . >= 100 then round else . * 100 | round / 100 end;

# A system sustains a rate if it reaches 98 % of it.
def point($who; $rate):
    map(select(.who == $who))
    | {$rate, reached: (map(.registrations_per_s) | median), p50: (map(.latency_us.p50 / 1000) | median), p99: (map(.latency_us.p99 / 1000) | median)}
    | .sustained = (.reached >= 0.98 * $rate);

def rows:
    map(select(.case | startswith("rate ")) | .rate = (.case[5:] | tonumber))
    | group_by(.rate) | map(.[0].rate as $rate | {$rate, now: point("now"; $rate), etcd: point("etcd"; $rate)});

def cells: if .sustained then [.p50, .p99 | shown] else ["only \(.reached)/s", "-"] end;

def verdict:
    if .etcd.sustained | not then ["-", ""]
    else (.now.p99 / .etcd.p99) as $ratio | [($ratio | shown), "≤ 0.5 ×: \(if .now.sustained and $ratio <= 0.5 then "met" else "MISSED" end)"] end;

def table:
    "",
    "| registrations/s; medians of \($runs) runs | rehome p50, ms | p99 | \($etcd) p50, ms | p99 | ratio of p99 | target |",
    "|--:|--:|--:|--:|--:|--:|---|",
    (.[] | "| \([.rate, (.now, .etcd | cells[]), verdict[]] | map(tostring) | join(" | ")) |");

def chart:
    [.[] | .now, .etcd | select(.sustained) | .p50, .p99 | log10] as $all
    | ($all | min | floor) as $low | ($all | max | floor + 1) as $high | (.[0].rate | log10) as $first | (.[-1].rate | log10) as $last
    | def x: 70 + 470 * (log10 - $first) / ($last - $first) | round;
      def y: 340 - 300 * (log10 - $low) / ($high - $low) | round;
      def curve($name; $colour; figure; $dash):
          map(select(.sustained) | {x: (.rate | x), y: (figure | y)}) | select(length > 0)
          | "<polyline points='\(map("\(.x),\(.y)") | join(" "))' fill='none' stroke='\($colour)' stroke-width='2' stroke-dasharray='\($dash)'/>",
            (.[] | "<circle cx='\(.x)' cy='\(.y)' r='3' fill='\($colour)'/>"),
            (.[-1] | "<text x='\(.x + 8)' y='\(.y + 4)' fill='\($colour)'>\($name)</text>");
      def curves($name; $colour): curve("\($name) p99"; $colour; .p99; "none"), curve("\($name) p50"; $colour; .p50; "5 4");
      "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 640 400' font-family='sans-serif' font-size='13'>",
      "<rect width='640' height='400' fill='white'/>",
      "<text x='70' y='22'>Latency at each rate that is sustained, rehome and \($etcd)</text>",
      "<text x='305' y='385' text-anchor='middle'>registrations a second</text>",
      (.[].rate | "<text x='\(x)' y='360' text-anchor='middle'>\(.)</text>"),
      (range($low; $high + 1) | pow(10; .) | "<path d='M70 \(y)H540' stroke='#ccc'/><text x='62' y='\(y + 4)' text-anchor='end'>\(shown) ms</text>"),
      (map(.now) | curves("rehome"; "#0072b2")),
      (map(.etcd) | curves("etcd"; "#d55e00")),
      "</svg>";

rows | if $form == "svg" then chart else table end
