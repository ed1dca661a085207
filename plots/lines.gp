# Means or shares over a parameter, with 95 % intervals as bands. Published costs are dashed lines, with
# other dashes for each load that they assume. The table has a block for each series (x, mean, low, high,
# runs), then one for each published cost. Each line has its name at its end; the names are moved apart
# if they would overlap. If they are too long, `legend` is the part of the figure with the names.
# An empty line breaks a series at a cell without a value. A single row has no band, so the intervals of
# such series are vertical lines, too.
last_label = text_width(x_digits / 2.0) - 0.025 # half of it stands beside the axis
set rmargin at screen 0.95 - (text_width(longest) > last_label ? text_width(longest) : last_label)
# A narrow axis has room for fewer labels than gnuplot would draw. `x_span` is 0 if dasim has chosen the ticks.
share = text_width(x_digits + 1.5) / (0.95 - text_width(longest + 7))
if (x_span > 0 && share > 0.1) { set xtics tick_step(x_span * share < x_least ? x_least : x_span * share) }
do for [i = 1:series] {
    if (strlen(label[i]) > 0) {
        set arrow from graph 1.005, from[i] to graph 1.03, to[i] nohead linewidth thick(0.7) \
            linecolor rgb series_colour(i)
        set label label[i] at graph 1.04, to[i] left textcolor rgb series_colour(i)
    }
}
# gnuplot gives the key as many columns as fit into the width of the diagram.
widest = 13
do for [i = 1:loads] { widest = strlen(load[i]) > widest ? strlen(load[i]) : widest }
columns = int((0.85 - text_width(longest)) / text_width(widest + 7))
keys = width < 10 || columns < 2 ? 1 + loads : loads > 1 ? 2 : 1 # lines of text
note = published > 0 ? text_height(1) : 0
if (published > 0) {
    set label 'Messages of a node to itself are not counted.' at screen 0.03, 0.02 + legend + note / 2 \
        left textcolor rgb '#57606a'
    keys = keys + 1
}
set bmargin 4.1 + 0.9 * keys
if (legend > 0) { set bmargin at screen legend + text_height(4.1 + 0.9 * keys) }
set key at screen 0.02, 0.02 + legend + note left bottom horizontal reverse Left samplen 2 width 1 textcolor rgb '#222222'
plot for [i = 1:series] data index i - 1 using 1:3:4 with filledcurves \
        linecolor rgb series_colour(i) notitle, \
    for [i = 1:series] data index i - 1 using 1:3:(0):(has_bars[i] ? $4 - $3 : 0) with vectors nohead \
        linewidth thick(has_bars[i] ? 3 : 0.01) linecolor rgb series_colour(i) notitle, \
    for [i = 1:published] data index series + i - 1 using 1:2 with lines \
        dashtype 1 + published_load[i] linewidth thick(1.2) \
        linecolor rgb series_colour(published_series[i]) notitle, \
    for [i = 1:series] data index i - 1 using 1:2 with linespoints linewidth thick(1.5) \
        pointtype series_shape(i) pointsize dot(0.7) linecolor rgb series_colour(i) notitle, \
    keyentry with filledcurves linecolor rgb '#222222' \
        title in_format('95 % interval', '95 \% interval'), \
    for [i = 1:loads] keyentry with lines dashtype 1 + i linewidth thick(1.2) \
        linecolor rgb '#222222' title load[i]
