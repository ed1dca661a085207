/*
 * Colours of bars: M. Okabe, K. Ito, "Color universal design", 2008. They differ in brightness,
 * too, so that a copy without colours can be read. Red marks what went wrong.
 */
#include "export/diagram.h"

const diagram_look diagram_looks[DIAGRAM_STYLES] = {
    [DIAGRAM_PARTITIONED] = {.name = "partitioned", .fill = "#fbeee5"},
    [DIAGRAM_REGROUPED] = {.name = "regrouped", .stroke = "#d9a988", .width = 12},
    [DIAGRAM_GRID] = {.name = "grid", .stroke = "#e7eaed", .width = 8},
    [DIAGRAM_LANE] = {.name = "lane", .stroke = "#8c959f", .width = 10},
    [DIAGRAM_CONFLICT] = {.name = "conflict", .fill = "#f7dcdc"},
    [DIAGRAM_WAITING] = {.name = "waiting", .fill = "#fdf3b8", .stroke = "#c9ae1a", .width = 6},
    [DIAGRAM_ACCESSING] = {.name = "accessing", .fill = "#c6ebdc", .stroke = "#009e73", .width = 6},
    [DIAGRAM_LEADING] = {.name = "leading", .fill = "#e6bdd4", .stroke = "#a8527f", .width = 6},
    [DIAGRAM_HOLDING] = {.name = "holding", .fill = "#7fc4ec", .stroke = "#0072b2", .width = 6},
    [DIAGRAM_SHARED] = {.name = "shared", .fill = "#e1f1fb", .stroke = "#0072b2", .width = 6},
    [DIAGRAM_PAUSED] = {.name = "paused", .fill = "#d1d9e0", .stroke = "#59636e", .width = 6},
    [DIAGRAM_UNSTARTED] = {.name = "unstarted", .fill = "#f6f8fa", .stroke = "#424a53", .width = 6},
    [DIAGRAM_CRASHED] = {.name = "crashed", .fill = "#424a53", .stroke = "#424a53", .width = 6},
    [DIAGRAM_VIOLATION] = {.name = "violation", .stroke = "#c62828", .width = 16},
    [DIAGRAM_MARK] = {.name = "mark", .fill = "#fdecec", .stroke = "#c62828", .width = 10},
    [DIAGRAM_MESSAGE] = {.name = "message", .stroke = "#1f2328", .width = 10, .has_head = true},
    [DIAGRAM_SECOND_TYPE] = {.name = "second", .stroke = "#0072b2", .width = 10, .has_head = true},
    [DIAGRAM_THIRD_TYPE] = {.name = "third", .stroke = "#e69f00", .width = 10, .has_head = true},
    [DIAGRAM_FOURTH_TYPE] = {.name = "fourth", .stroke = "#009e73", .width = 10, .has_head = true},
    [DIAGRAM_FIFTH_TYPE] = {.name = "fifth", .stroke = "#cc79a7", .width = 10, .has_head = true},
    [DIAGRAM_SIXTH_TYPE] = {.name = "sixth", .stroke = "#56b4e9", .width = 10, .has_head = true},
    [DIAGRAM_SEVENTH_TYPE] = {.name = "seventh",
                              .stroke = "#8c510a",
                              .width = 10,
                              .has_head = true},
    [DIAGRAM_LAST_TYPE] = {.name = "other", .stroke = "#a3abb3", .width = 10, .has_head = true},
    [DIAGRAM_IN_FLIGHT] =
        {.name = "flying", .stroke = "#59636e", .width = 10, .dash = 15, .gap = 25},
    [DIAGRAM_LOST] = {.name = "lost", .stroke = "#c62828", .width = 12, .dash = 45, .gap = 35},
    [DIAGRAM_LATE] = {.name = "late", .stroke = "#c62828", .width = 20, .has_head = true},
    [DIAGRAM_CROSS] = {.name = "cross", .stroke = "#c62828", .width = 20},
    [DIAGRAM_DUPLICATE] = {.name = "copy", .fill = "#ffffff", .stroke = "#1f2328", .width = 8},
    [DIAGRAM_LEADER_LINE] = {.name = "pointer", .stroke = "#1f2328", .width = 6},
    [DIAGRAM_LEADER_DOT] = {.name = "dot", .fill = "#1f2328"},
    [DIAGRAM_INSTANT] = {.name = "instant", .stroke = "#0072b2", .width = 24},
};
