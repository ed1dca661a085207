# The number of messages in flight over simulated time.
set style fill solid 0.18 noborder
stats flight every ::1 using 3 nooutput
if (STATS_max <= 10) set ytics 1
set yrange [0:STATS_max > 0 ? STATS_max * 1.05 : 1]
plot flight every ::1 using ($2 * scale):3 with fillsteps linecolor rgb colour(1), \
    flight every ::1 using ($2 * scale):3 with steps linewidth thick(1.3) linecolor rgb colour(1)
