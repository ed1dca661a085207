# Means or shares with their 95 % intervals, a row for each series. The table has a block for each
# series: row, mean, low, high, runs.
set lmargin at screen 0.04 + text_width(longest)
set yrange [series + 0.7:0.3]
unset ytics
do for [i = 1:series] { # as labels: gnuplot would read '%' in the name of a tic as a format
    set label label[i] at graph 0, first i right offset character -1.2, 0 textcolor rgb '#222222'
}
set bmargin width < 10 ? 5.8 : 5
if (legend > 0) { set bmargin at screen legend + text_height(width < 10 ? 5.8 : 5) }
set key at screen 0.02, 0.02 + legend left bottom horizontal reverse Left samplen 2 textcolor rgb '#222222'
plot for [i = 1:series] data index i - 1 using 2:1:3:4 with xerrorbars linewidth thick(2) \
    pointtype series_shape(i) pointsize dot(1) linecolor rgb series_colour(i) notitle, \
    keyentry with xerrorbars linewidth thick(2) pointtype 7 pointsize dot(1) linecolor rgb '#222222' \
    title dot_name . in_format(' and its 95 % interval', ' and its 95 \% interval')
