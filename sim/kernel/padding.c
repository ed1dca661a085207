/*
 * Padding in the bodies of messages. If a module does not declare a member for a gap in a
 * structure, the compiler inserts one, whose bytes have random values: the run would have another
 * digest each time. So these bytes must be 0 when a body is sent.
 *
 * Padding is a gap after a declared field that the alignment of the next field explains, or that of
 * the whole body at its end. A body may also have data that no field describes: a page, or a member
 * that traces need not show.
 */
#include "kernel/handler.h"

/* The size of the part that can have padding. Data that no field describes is often long, such as
 * a page at the end of a body. */
static uint32_t size_with_fields(const dasim_message *m, uint32_t nodes, uint32_t resources)
{
    uint64_t extent = fields_extent(m->fields, nodes, resources);
    return extent + sizeof(uint64_t) < m->size ? (uint32_t)extent : m->size;
}

/* One byte for each of the first `end` bytes of the body: 0, or the alignment of the field that has
 * it. */
static unsigned char *describe_body(const dasim_message *m, uint32_t end, uint32_t nodes,
                                    uint32_t resources)
{
    unsigned char *alignment = kernel_allocate(end + 1u);
    for (uint32_t i = 0; m->fields && m->fields[i].name; i++) {
        const dasim_field *f = &m->fields[i];
        uint32_t size = field_type_size(f->type), stride = f->stride ? f->stride : size;
        uint64_t at = field_offset(m->fields, i, nodes, resources);
        for (uint32_t left = field_count(f, nodes, resources); left > 0 && at + size <= end;
             left--, at += stride) {
            memset(alignment + at, (int)size, size);
        }
    }
    return alignment;
}

/* The alignment of the body if its last field is declared with too small a type; otherwise 1. Such
 * a field begins an aligned integer of 4 or 8 bytes that ends the body. If it fills half of the
 * integer, the rest is more probably a member without a field. */
static uint32_t alignment_of_last(const dasim_message *m, uint32_t nodes, uint32_t resources)
{
    const uint64_t extent = fields_extent(m->fields, nodes, resources);
    for (uint32_t i = 0; m->fields && m->fields[i].name; i++) {
        uint32_t size = field_type_size(m->fields[i].type);
        uint32_t at = field_offset(m->fields, i, nodes, resources), width = m->size - at;
        if (!field_is_list(&m->fields[i]) && at + size == extent && (width == 4 || width == 8) &&
            at % width == 0 && 2 * size < width) {
            return width;
        }
    }
    return 1;
}

/* Writes the offsets of all bytes of padding to `offsets`, which can be NULL. Returns their count.
 * The body has at least the alignment `largest`. */
static uint32_t find_padding(const unsigned char *alignment, uint32_t size, uint32_t largest,
                             uint32_t *offsets)
{
    uint32_t count = 0;
    for (uint32_t at = 0; at < size;) {
        uint32_t end = at;
        largest = alignment[at] > largest ? alignment[at] : largest;
        while (end < size && alignment[end] == 0) {
            end++;
        }
        uint32_t next = end < size ? alignment[end] : largest;
        bool is_padding = at > 0 && end - at < next && end % next == 0;
        for (; at < end; at++) {
            if (is_padding && offsets) {
                offsets[count] = at;
            }
            count += is_padding;
        }
        at += end < size;
    }
    return count;
}

static const uint32_t no_padding = NO_PADDING;

static const uint32_t *padding_of(const dasim_message *m, uint32_t nodes, uint32_t resources)
{
    uint32_t size = size_with_fields(m, nodes, resources), *offsets = NULL;
    unsigned char *alignment = describe_body(m, size, nodes, resources);
    uint32_t largest = alignment_of_last(m, nodes, resources);
    uint32_t count = find_padding(alignment, size, largest, NULL);
    if (count > 0) {
        offsets = kernel_allocate((count + 1) * sizeof *offsets);
        find_padding(alignment, size, largest, offsets);
        offsets[count] = NO_PADDING;
    }
    free(alignment);
    return offsets ? offsets : &no_padding;
}

body_form *forms_new(const dasim_message *list, uint32_t nodes, uint32_t resources)
{
    uint32_t count = 0;
    while (list && list[count].name) {
        count++;
    }
    body_form *forms = kernel_allocate((count + 1) * sizeof *forms);
    for (uint32_t i = 0; i < count; i++) {
        forms[i] = (body_form){&list[i], padding_of(&list[i], nodes, resources), SIZE_MAX};
    }
    return forms;
}

void forms_free(body_form *forms)
{
    for (const body_form *form = forms; form && form->declared; form++) {
        if (form->padding != &no_padding) {
            free((void *)(uintptr_t)form->padding);
        }
    }
    free(forms);
}
