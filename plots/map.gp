# A metric over two parameters: a coloured cell with its value for each pair. Rows of the table:
# column, row, value, and the value as it is printed. Cells are rectangles, not an image, which some
# programs would blur.
unset grid
set border 0
set tics scale 0
set style fill solid 1 noborder
set palette defined (0 '#f7fbff', 0.5 '#9ecae1', 1 '#08519c')
set cblabel metric offset 1, 0
set rmargin 10
# The texts become smaller in narrow cells. Below half of their size, only the colours remain.
cell_width = (0.97 - text_width(y_longest + 19)) / x_count
cell_height = (1 - text_height(7)) / y_count
least(a, b) = a < b ? a : b
fitting = least(1, least(cell_width / text_width(value_longest + 0.5), cell_height / text_height(0.9)))
if (text_width(x_longest + 0.5) > cell_width) { set xtics rotate by 90 right }
plot data using 1:2:(0.5):(0.5):3 with boxxyerror linecolor palette, \
    data using 1:2:(fitting < 0.5 ? '' : stringcolumn(4)):($3 > dark ? 0xffffff : 0x222222) \
        with labels font face(fitting < 0.5 ? 1 : fitting, 0) textcolor rgb variable
