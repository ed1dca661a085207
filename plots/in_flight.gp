# The number of messages in flight over simulated time, from `first` to `last`.
set xrange [first:last]
# A short part of a long run needs labels with many digits, and has room for fewer of them.
decimals(step) = step < 0.99 ? ceil(-log10(step) - 0.01) : 0
label_width = text_width(strlen(sprintf('%.0f', last)) + decimals((last - first) / 10) + 3)
least = (last - first) * (label_width > 0.08 ? label_width / 0.8 : 0.1)
step = tick_step(least)
set xtics step format sprintf('%%.%df', decimals(step))
set rmargin at screen 1 - label_width / 2 # for the last label
set style fill solid 0.18 noborder
stats flight every ::1 using 3 nooutput
is_instant = STATS_records == 1 # a run that ends at its start has no steps to draw
if (STATS_max <= 10) set ytics 1
set yrange [0:STATS_max > 0 ? STATS_max * 1.05 : 1]
plot flight every ::1 using ($2 * scale):3 with fillsteps linecolor rgb colour(1), \
    flight every ::1 using ($2 * scale):3 with steps linewidth thick(1.3) linecolor rgb colour(1), \
    flight every ::1 using ($2 * scale):(is_instant ? $3 : NaN) with points pointtype 7 linecolor rgb colour(1)
