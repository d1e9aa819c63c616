#include "node/config/yaml_file.h"

#include "node/base/memory.h"
#include "node/base/minmax.h"
#include "node/base/utf8.h"
#include "node/config/lookalike.h"

#include <errno.h>
#include <iconv.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#define TEXT_MAX       512
#define PATH_MAX_LEN   256
#define SHOWN_MAX      160 /* most characters of a line shown on each side of the caret */
#define CHARACTER_MAX  4   /* bytes */
#define DIRECTIVES_MAX 16
#define ANCHORS_MAX    10000 /* libyaml compares each with all earlier ones */
#define FIRST_BYTES    16384

static bool is_continuation_byte(char byte)
{
    return ((unsigned char)byte & 0xc0) == 0x80;
}

/* The start of a line, counted from 0; NULL if the file has no such line. */
static const char *line_at(const struct yaml_file *f, size_t line, size_t *ret_length)
{
    if (f->text == NULL) {
        return NULL;
    }

    const char *p = f->text;
    const char *end = p + f->length;
    for (size_t i = 0; i < line && p < end; i++) {
        const char *newline = memchr(p, '\n', (size_t)(end - p));
        p = newline != NULL ? newline + 1 : end;
    }
    if (p >= end) {
        return NULL;
    }

    const char *stop = memchr(p, '\n', (size_t)(end - p));
    *ret_length = (size_t)((stop != NULL ? stop : end) - p);
    return p;
}

/* The length in bytes of the first `characters` UTF-8 characters, at most `length`. */
static size_t width_of(const char *p, size_t length, size_t characters)
{
    size_t width = 0;
    while (width < length && (characters > 0 || is_continuation_byte(p[width]))) {
        if (!is_continuation_byte(p[width])) {
            characters--;
        }
        width++;
    }
    return width;
}

/* Print text safely to a terminal: control characters and invalid bytes become `?`. */
static void put_text(FILE *out, const char *p, size_t length)
{
    char text[CHARACTER_MAX * 2 * SHOWN_MAX + 1];
    size_t used = 0;
    for (size_t i = 0, n = 0; i < length && used + CHARACTER_MAX < sizeof text; i += n) {
        n = utf8_length(p + i);
        bool shown =
            n > 0 && n <= length - i && (p[i] == '\t' || !utf8_is_control(utf8_code(p + i, n)));
        if (shown) {
            memcpy(text + used, p + i, n);
            used += n;
        } else {
            text[used++] = '?';
            n = max(n, (size_t)1);
        }
    }
    fprintf(out, "%.*s", (int)used, text);
}

/* Print the source line with a caret below it. Of a long line, print only the part around the
 * caret. `line` and `column` count from 0. */
static void show_place(const struct yaml_file *f, size_t line, size_t column, const char *hint)
{
    size_t length = 0;
    const char *p = line_at(f, line, &length);
    if (p == NULL) {
        return;
    }

    size_t left_out = column > SHOWN_MAX ? column - SHOWN_MAX / 2 : 0;
    size_t skipped = width_of(p, length, left_out);
    size_t before = width_of(p + skipped, length - skipped, column - left_out);
    size_t width = before + width_of(p + skipped + before, length - skipped - before, SHOWN_MAX);

    /* Pad with one blank for each character, and keep tabs, so that the caret lines up. */
    char caret[SHOWN_MAX + 1] = "";
    size_t n = 0;
    for (size_t i = 0; n < column - left_out; i++) {
        if (i >= before || !is_continuation_byte(p[skipped + i])) {
            caret[n++] = i < before && p[skipped + i] == '\t' ? '\t' : ' ';
        }
    }

    fprintf(f->complaints, "%5zu | ", line + 1);
    put_text(f->complaints, p + skipped, width);
    fprintf(f->complaints, "\n      | %.*s^%s%s\n", (int)n, caret, hint != NULL ? " " : "",
            hint != NULL ? hint : "");
}

/* Point out an invisible or look-alike character in the line: it may be the cause of the error. */
static void show_lookalike(const struct yaml_file *f, size_t line)
{
    struct lookalike found;
    size_t width = 0;
    const char *p = line_at(f, line, &width);
    if (p != NULL && lookalike_find(p, width, &found)) {
        fprintf(f->complaints, "      | line %zu, column %zu is %s; write %s\n", line + 1,
                found.column + 1, found.what, found.write);
    }
}

/* Returns whether the error is to be printed. */
static bool count_fault(struct yaml_file *f)
{
    f->faults++;
    return f->complaints != NULL && f->faults <= YAML_FILE_FAULTS_MAX;
}

static void note_last_fault(const struct yaml_file *f)
{
    if (f->faults == YAML_FILE_FAULTS_MAX) {
        fprintf(f->complaints, "%s: there may be more; mend these first\n", f->path);
    }
}

static void complain_at(struct yaml_file *f, size_t line, size_t column, const char *hint,
                        const char *text)
{
    if (!count_fault(f)) {
        return;
    }

    fprintf(f->complaints, "%s:%zu:%zu: ", f->path, line + 1, column + 1);
    put_text(f->complaints, text, strlen(text));
    fputc('\n', f->complaints);
    show_place(f, line, column, hint);
    show_lookalike(f, line);
    note_last_fault(f);
}

void yaml_file_complain_in(struct yaml_file *f, const char *path, uint64_t line, const char *hint,
                           const char *text)
{
    if (!count_fault(f)) {
        return;
    }

    fprintf(f->complaints, "%s:%" PRIu64 ": ", path, line);
    put_text(f->complaints, text, strlen(text));
    if (hint != NULL) {
        fputs("\n      | ", f->complaints);
        put_text(f->complaints, hint, strlen(hint));
    }
    fputc('\n', f->complaints);
    note_last_fault(f);
}

void yaml_file_complain(struct yaml_file *f, const yaml_node_t *node, const char *hint,
                        const char *format, ...)
{
    char text[TEXT_MAX];
    va_list args;
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);

    if (node == NULL) {
        complain_at(f, 0, 0, hint, text);
    } else {
        complain_at(f, node->start_mark.line, node->start_mark.column, hint, text);
    }
}

const char *yaml_file_hint(const struct nearest *near, char *ret, size_t size)
{
    const char *likely = nearest_likely(near);
    if (likely != NULL) {
        snprintf(ret, size, "did you mean '%s'?", likely);
    } else if (near->best != NULL) {
        snprintf(ret, size, "for example '%s'", near->best);
    } else {
        snprintf(ret, size, "the file has none");
    }
    return ret;
}

/* -- Reading and decoding the file. -- */

static enum err read_all(struct yaml_file *f)
{
    FILE *in = fopen(f->path, "rbe");
    if (in == NULL) {
        return ERR_IO;
    }

    /* A pipe has no size, so the buffer grows, until the file ends or is known to be too large. */
    size_t room = 0;
    while (f->length == room && room <= YAML_FILE_BYTES_MAX) {
        room = min(4 * room + FIRST_BYTES, YAML_FILE_BYTES_MAX + 1);
        f->text = memory_more(f->text, room + 1, 1);
        f->length += fread(f->text + f->length, 1, room - f->length, in);
    }

    f->text[f->length] = '\0';
    int failed = ferror(in);
    fclose(in);
    if (failed) {
        errno = EIO;
        return ERR_IO;
    }
    return ERR_OK;
}

static enum err check_size(struct yaml_file *f)
{
    if (f->length <= YAML_FILE_BYTES_MAX) {
        return ERR_OK;
    }
    f->length = 0; /* so that the complaint quotes no line */
    yaml_file_complain(f, NULL, NULL, "the file is larger than %d MiB; leave something out",
                       YAML_FILE_MIB_MAX);
    return ERR_TOO_BIG;
}

/* Convert UTF-16 with a byte-order mark, as Windows saves it, to UTF-8; two bytes may become three.
 * Invalid UTF-16 stays unchanged, so that libyaml reports the position. */
static enum err decode_utf16(struct yaml_file *f)
{
    if (f->length < 2 ||
        (memcmp(f->text, "\xff\xfe", 2) != 0 && memcmp(f->text, "\xfe\xff", 2) != 0)) {
        return ERR_OK;
    }

    size_t room = f->length / 2 * 3;
    char *text = memory_bytes(room + 1);

    iconv_t converter = iconv_open("UTF-8", "UTF-16");
    if (converter == (iconv_t)-1) {
        free(text);
        return ERR_MEMORY;
    }

    char *from = f->text;
    char *to = text;
    size_t left = f->length;
    bool whole = iconv(converter, &from, &left, &to, &room) != (size_t)-1;
    iconv_close(converter);
    if (!whole) {
        free(text);
        return ERR_OK;
    }

    free(f->text);
    f->text = text;
    f->length = (size_t)(to - text);
    *to = '\0';
    return ERR_OK;
}

/* The length of the YAML line break at `p`, other than a plain newline; 0 if there is none. */
static size_t line_end(const char *p)
{
    static const char *const ends[] = {"\r\n", "\r", "\xc2\x85", "\xe2\x80\xa8", "\xe2\x80\xa9"};
    for (size_t i = 0; i < sizeof ends / sizeof ends[0]; i++) {
        size_t n = strlen(ends[i]);
        if (strncmp(p, ends[i], n) == 0) {
            return n;
        }
    }
    return 0;
}

/* Turn every kind of line break into a plain newline, and remove a leading byte-order mark. */
static void normalize_newlines(struct yaml_file *f)
{
    const char *end = f->text + f->length;
    const char *from = f->text;
    char *to = f->text;
    if (strncmp(from, "\xef\xbb\xbf", 3) == 0) {
        from += 3;
    }

    while (from < end) {
        const bool plain = *from != '\r' && (unsigned char)*from < 0x80;
        size_t n = plain ? 0 : line_end(from);
        if (n > 0) {
            *to++ = '\n';
            from += n;
        } else {
            *to++ = *from++;
        }
    }

    f->length = (size_t)(to - f->text);
    *to = '\0';
}

/* -- Parsing. -- */

/* The line and column of a byte offset; columns count characters, not bytes. */
static yaml_mark_t place_of(const struct yaml_file *f, size_t offset)
{
    yaml_mark_t mark = {0};
    for (size_t i = 0; i < offset && i < f->length; i++) {
        if (f->text[i] == '\n') {
            mark.line++;
            mark.column = 0;
        } else if (!is_continuation_byte(f->text[i])) {
            mark.column++;
        }
    }
    return mark;
}

/* The position of an encoding error. libyaml gives only a byte offset, and for a truncated UTF-8
 * sequence that is the byte after it: step back to the start of the sequence. */
static yaml_mark_t place_of_bad_byte(const struct yaml_file *f, const yaml_parser_t *parser)
{
    size_t at = parser->problem_offset;
    if (parser->problem != NULL && strstr(parser->problem, "trailing") != NULL && at > 0) {
        at--;
        while (at > 0 && is_continuation_byte(f->text[at])) {
            at--;
        }
    }
    return place_of(f, at);
}

static bool is_empty(const struct yaml_file *f, size_t line)
{
    size_t width = 0;
    const char *p = line_at(f, line, &width);
    return p == NULL || strspn(p, " ") >= width;
}

/* Report libyaml's error. It often detects a mistake only in the next line, so also look for
 * look-alike characters in the previous non-empty line. */
static void report_parser_error(struct yaml_file *f, const yaml_parser_t *parser)
{
    char text[TEXT_MAX];
    bool bad_encoding = parser->error == YAML_READER_ERROR;
    yaml_mark_t at = bad_encoding ? place_of_bad_byte(f, parser) : parser->problem_mark;
    snprintf(text, sizeof text, "not YAML: %s%s%s",
             parser->problem != NULL ? parser->problem : "it cannot be parsed",
             parser->context != NULL ? ", " : "", parser->context != NULL ? parser->context : "");
    complain_at(f, at.line, at.column, bad_encoding ? "save the file as plain UTF-8" : NULL, text);

    size_t before = at.line;
    while (before > 0 && is_empty(f, before - 1)) {
        before--;
    }
    if (f->complaints != NULL && !bad_encoding && before > 0) {
        show_lookalike(f, before - 1);
    }
}

struct walk {
    uint32_t depth, values, anchors, documents;
};

/* Count a parser event against the limits. Returns the error message, or NULL. */
static const char *check_event(struct walk *w, const yaml_event_t *event, const char **ret_hint)
{
    *ret_hint = "leave something out";
    switch ((int)event->type) {
    case YAML_DOCUMENT_START_EVENT:
        w->documents++;
        return NULL;
    case YAML_ALIAS_EVENT:
        *ret_hint = "write out what it stands for";
        return "an alias has no meaning here";
    case YAML_SEQUENCE_END_EVENT:
    case YAML_MAPPING_END_EVENT:
        w->depth--;
        return NULL;
    case YAML_SEQUENCE_START_EVENT:
        w->depth++;
        w->anchors += event->data.sequence_start.anchor != NULL;
        break;
    case YAML_MAPPING_START_EVENT:
        w->depth++;
        w->anchors += event->data.mapping_start.anchor != NULL;
        break;
    case YAML_SCALAR_EVENT:
        w->anchors += event->data.scalar.anchor != NULL;
        break;
    default:
        return NULL;
    }

    w->values++;
    if (w->documents > 1) {
        *ret_hint = "leave it out";
        return "this is a second document, a file has one";
    }
    if (w->depth > YAML_FILE_DEPTH_MAX) {
        return "lists and fields are nested too deeply";
    }
    if (w->anchors > ANCHORS_MAX) {
        *ret_hint = "leave them out, they have no meaning here";
        return "the file has too many anchors (&name)";
    }
    if (w->values > YAML_FILE_VALUES_MAX) {
        return "no file needs that many fields and values";
    }
    return NULL;
}

/* Limit directives such as `%TAG ! !`: libyaml compares each with all earlier ones, in quadratic
 * time. */
static enum err count_directives(struct yaml_file *f)
{
    uint32_t n = 0;
    size_t line = 0;
    for (const char *p = f->text; *p != '\0'; line++) {
        n += *p == '%';
        if (n > DIRECTIVES_MAX) {
            complain_at(f, line, 0, "leave it out", "no file needs that many directives");
            return ERR_INVALID;
        }

        p += strcspn(p, "\n");
        if (*p == '\n') {
            p++;
        }
    }
    return ERR_OK;
}

/* libyaml needs quadratic time to build a document, and has no limits of its own. So this first
 * pass checks the limits on the event stream, before the document is built. */
static enum err walk(struct yaml_file *f, yaml_parser_t *parser)
{
    struct walk w = {0};
    for (bool more = true; more;) {
        yaml_event_t event;
        const char *hint = NULL;
        if (!yaml_parser_parse(parser, &event)) {
            report_parser_error(f, parser);
            return parser->error == YAML_MEMORY_ERROR ? ERR_MEMORY : ERR_INVALID;
        }

        more = event.type != YAML_STREAM_END_EVENT;
        const char *wrong = check_event(&w, &event, &hint);
        if (wrong != NULL) {
            complain_at(f, event.start_mark.line, event.start_mark.column, hint, wrong);
        }
        yaml_event_delete(&event);
        if (wrong != NULL) {
            return ERR_INVALID;
        }
    }

    if (w.documents == 0) {
        complain_at(f, 0, 0, NULL, "the file is empty");
        return ERR_INVALID;
    }
    return ERR_OK;
}

static enum err load(struct yaml_file *f, yaml_parser_t *parser)
{
    f->loaded = yaml_parser_load(parser, &f->document) != 0;
    if (!f->loaded) {
        report_parser_error(f, parser);
        return ERR_INVALID;
    }
    return ERR_OK;
}

static enum err parse(struct yaml_file *f)
{
    static enum err (*const passes[])(struct yaml_file *, yaml_parser_t *) = {walk, load};
    normalize_newlines(f);

    enum err err = count_directives(f);
    for (size_t i = 0; i < 2 && err == ERR_OK; i++) {
        yaml_parser_t parser;
        if (!yaml_parser_initialize(&parser)) {
            return ERR_MEMORY;
        }
        yaml_parser_set_input_string(&parser, (const unsigned char *)f->text, f->length);
        err = passes[i](f, &parser);
        yaml_parser_delete(&parser);
    }
    return err;
}

enum err yaml_file_open(struct yaml_file *f, const char *path, FILE *complaints)
{
    memset(f, 0, sizeof *f);
    f->path = path;
    f->complaints = complaints;

    enum err err = read_all(f);
    if (err != ERR_OK) {
        f->faults++;
        if (complaints != NULL) {
            fprintf(complaints, "%s: %s\n", path, strerror(errno));
        }
        return err;
    }

    TRY(check_size(f));
    TRY(decode_utf16(f));
    return parse(f);
}

enum err yaml_file_open_text(struct yaml_file *f, const char *path, const char *text,
                             FILE *complaints)
{
    memset(f, 0, sizeof *f);
    f->path = path;
    f->complaints = complaints;
    f->length = strlen(text);
    TRY(check_size(f));

    f->text = memory_string(text);
    return parse(f);
}

void yaml_file_close(struct yaml_file *f)
{
    if (f->loaded) {
        yaml_document_delete(&f->document);
        f->loaded = false;
    }
    free(f->text);
    f->text = NULL;
}

const char *yaml_file_scalar(const yaml_node_t *node)
{
    return node->type == YAML_SCALAR_NODE ? (const char *)node->data.scalar.value : "";
}

static yaml_node_t *child_named(struct yaml_file *f, yaml_node_t *map, const char *key, size_t len)
{
    if (map->type != YAML_MAPPING_NODE) {
        return NULL;
    }

    for (yaml_node_pair_t *p = map->data.mapping.pairs.start; p < map->data.mapping.pairs.top;
         p++) {
        yaml_node_t *name = yaml_document_get_node(&f->document, p->key);
        if (name->type == YAML_SCALAR_NODE && strlen(yaml_file_scalar(name)) == len &&
            strncmp(yaml_file_scalar(name), key, len) == 0) {
            return yaml_document_get_node(&f->document, p->value);
        }
    }
    return NULL;
}

static yaml_node_t *child_nth(struct yaml_file *f, yaml_node_t *list, unsigned long nth)
{
    if (list->type != YAML_SEQUENCE_NODE) {
        return NULL;
    }

    yaml_node_item_t *item = list->data.sequence.items.start + nth;
    if (item >= list->data.sequence.items.top) {
        return NULL;
    }
    return yaml_document_get_node(&f->document, *item);
}

yaml_node_t *yaml_file_at(struct yaml_file *f, const char *format, ...)
{
    char path[PATH_MAX_LEN];
    va_list args;
    va_start(args, format);
    vsnprintf(path, sizeof path, format, args);
    va_end(args);

    yaml_node_t *node = yaml_document_get_root_node(&f->document);
    const char *p = path;
    while (*p != '\0' && node != NULL) {
        yaml_node_t *next = NULL;
        if (*p == '[') {
            char *end = NULL;
            next = child_nth(f, node, strtoul(p + 1, &end, 10));
            p = end;
            if (*p == ']') {
                p++;
            }
        } else {
            size_t len = strcspn(p, ".[");
            next = child_named(f, node, p, len);
            p += len;
        }
        if (*p == '.') {
            p++;
        }

        if (next == NULL) {
            return node;
        }
        node = next;
    }
    return node;
}
