# The common style of all figures, which are written to standard output. These variables may be set
# before: `format` (svg, pdf, png or tex), `width` and `height` (cm), `points` (size of the text).
#
# Colours: M. Okabe, K. Ito, "Color universal design", 2008. Because some readers cannot distinguish
# all colours, and no one can on a black-and-white page, each series also has its own symbol.
if (!exists('format')) format = 'svg'
if (!exists('width')) width = 17.5
if (!exists('height')) height = 10.0
if (!exists('points')) points = 8.0
# Text that needs other characters in TeX, such as '5 %' and '5 \%'.
in_format(plain, tex) = format eq 'tex' ? tex : plain
# The & before #x, which gnuplot would write into SVG as it is.
ampersand = format eq 'svg' ? '&#x26;' : '&'
# A font whose size is this multiple of the usual one.
face(size, bold) = format eq 'tex' ? sprintf('\fontsize{%.2f}{%.2f}\selectfont%s', points * size, \
    points * size * 1.2, bold ? '\bfseries' : '') : \
    sprintf('DejaVu Sans%s,%.2f', bold ? ' Bold' : '', points * size)
# The width of lines grows with the text. `linewidth 1` is 1/12 of the size of the text, but in TeX
# it is always 0.4 pt.
thick(lines) = format eq 'tex' ? lines * points / 12 / 0.4 : lines
inch = 2.54
if (format eq 'pdf') {
    set terminal pdfcairo noenhanced color font face(1, 0) fontscale 0.75 \
        size width / inch, height / inch linewidth points / 6
}
if (format eq 'tex') {
    # This terminal reads only constants.
    eval(sprintf("set terminal tikz size %.3fcm,%.3fcm font '%s' gparrows", width, height, face(1, 0)))
}
if (format eq 'png') {
    dots = width > 30 ? 144 : 300 # in an inch; a slide is 1920 dots wide
    set terminal pngcairo noenhanced font face(1, 0) fontscale dots / 96.0 \
        pointscale dots / 72.0 \
        size int(width / inch * dots), int(height / inch * dots) linewidth points / 12 * dots / 72
}
if (format eq 'svg') {
    set terminal svg noenhanced font face(1, 0) fontscale 96 / 72.0 \
        size int(width / inch * 96), int(height / inch * 96) linewidth points / 9 \
        background '#ffffff'
}
set border 3 linecolor rgb '#444444' linewidth thick(1)
# With its default format, gnuplot rounds small labels to too few digits, so neighbours are equal.
if (format ne 'tex') set format '% g'
set tics nomirror textcolor rgb '#222222'
set grid linecolor rgb '#e4e4e4' linetype 1 linewidth thick(0.6)
set title font face(1.15, 0)
unset key
set style fill transparent solid 0.18 noborder
array colours[11] = [0x0072B2, 0xD55E00, 0x009E73, 0xCC79A7, 0xE69F00, 0x56B4E9, 0x000000, \
    0x8C7A00, 0x882255, 0x777777, 0x5E3C99]
array shapes[11] = [7, 5, 9, 13, 11, 6, 4, 8, 12, 10, 2]
colour(i) = colours[1 + (i - 1) % 11]
shape(i) = shapes[1 + (i - 1) % 11]
# A colour that is `steps` steps nearer to white. More than two steps are hard to see.
towards_white(part, steps) = int(255 - (255 - part) * 0.6 ** steps)
pale(rgb, steps) = towards_white(rgb / 65536, steps) * 65536 + \
    towards_white(rgb / 256 % 256, steps) * 256 + towards_white(rgb % 256, steps)
# Of a series: dasim sets hue[], paler[] and symbol[], so that an algorithm looks the same in all figures.
series_colour(i) = pale(colour(hue[i]), paler[i] % 3)
series_shape(i) = shape(symbol[i])
# The size of symbols, which grow with the text, too; in SVG they do so by themselves.
dot(size) = format eq 'svg' ? size * 1.2 : size * points / 8
# The width of a text with so many characters, as a fraction of the figure. The terminals differ in what
# they take for the width of a character.
text_width(characters) = characters * 0.62 * points / (width / inch * 72)
# Ticks are 1, 2 or 5 times a power of ten apart, and at least `least`.
round_step(least, power) = power * (least < 1.01 * power ? 1 : least < 2.01 * power ? 2 : least < 5.01 * power ? 5 : 10)
tick_step(least) = round_step(least, 10.0 ** floor(log10(least)))
# The height of so many lines of text, as a fraction of the figure.
text_height(lines) = lines * 1.35 * points / (height / inch * 72)
