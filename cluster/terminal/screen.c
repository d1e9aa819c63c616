#include "cluster/terminal/screen.h"

#include <errno.h>
#include <langinfo.h>
#include <locale.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#define COLUMNS 80 /* the size assumed if the terminal reports none */
#define ROWS    24

/* Switch to the alternate screen, hide the cursor and clear; and back. */
static const char enter[] = "\033[?1049h\033[?25l\033[2J";
static const char leave[] = "\033[?25h\033[?1049l";

static struct termios saved_termios;
static bool colours, unicode;

bool screen_possible(void)
{
    const char *term = getenv("TERM");
    return isatty(STDIN_FILENO) == 1 && isatty(STDOUT_FILENO) == 1 && term != NULL &&
           term[0] != '\0' && strcmp(term, "dumb") != 0;
}

static void write_all(const char *text, size_t n)
{
    while (n > 0) {
        ssize_t done = write(STDOUT_FILENO, text, n);
        if (done < 0 && errno != EINTR) {
            return; /* the terminal has gone: the next screen_key reports it */
        }
        if (done > 0) {
            text += done;
            n -= (size_t)done;
        }
    }
}

bool screen_open(void)
{
    const char *no_colour = getenv("NO_COLOR");
    if (!screen_possible() || tcgetattr(STDIN_FILENO, &saved_termios) != 0) {
        return false;
    }

    /* Only the character set is needed from the locale. */
    (void)setlocale(LC_CTYPE, "");
    unicode = strcmp(nl_langinfo(CODESET), "UTF-8") == 0;
    colours = no_colour == NULL || no_colour[0] == '\0';

    struct termios now = saved_termios;
    now.c_lflag &= (tcflag_t) ~(ICANON | ECHO);
    now.c_cc[VMIN] = 0;
    now.c_cc[VTIME] = 0;
    now.c_cc[VSUSP] = _POSIX_VDISABLE; /* no ^Z: the screen is not set up again on resume */
    if (tcsetattr(STDIN_FILENO, TCSANOW, &now) != 0) {
        return false;
    }

    write_all(enter, sizeof enter - 1);
    return true;
}

void screen_close(void)
{
    write_all(leave, sizeof leave - 1);
    (void)tcsetattr(STDIN_FILENO, TCSANOW, &saved_termios);
}

void screen_frame(struct frame *ret)
{
    struct winsize size;
    bool known = ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 && size.ws_row > 0;
    if (!known) {
        size = (struct winsize){.ws_col = COLUMNS, .ws_row = ROWS};
    }

    frame_begin(ret, size.ws_col, size.ws_row, colours, unicode);
}

void screen_show(const struct frame *f)
{
    write_all(f->text, f->n);
}

/* Input that was read but not yet decoded: one read may return several keys. */
static char pending[256];
static size_t pending_n;

/* Decode the first key; *ret_n is its length in bytes. Arrows arrive as ESC [ C or ESC O C. */
static int decode_key(const char *keys, size_t n, size_t *ret_n)
{
    if (n >= 3 && keys[0] == '\033' && (keys[1] == '[' || keys[1] == 'O')) {
        /* An escape sequence ends with its first byte from '@' up. */
        size_t length = 3;
        while (length < n && keys[length - 1] < '@') {
            length++;
        }
        *ret_n = length;
        return keys[2] >= 'A' && keys[2] <= 'D' ? SCREEN_KEY_UP + keys[2] - 'A' : SCREEN_KEY_NONE;
    }

    *ret_n = 1;
    switch (keys[0]) {
    case '\r':
        return SCREEN_KEY_ENTER;
    case '\b':
        return SCREEN_KEY_ERASE;
    default:
        return (unsigned char)keys[0];
    }
}

int screen_key(uint32_t wait_ms)
{
    struct pollfd p = {.fd = STDIN_FILENO, .events = POLLIN};
    if (pending_n == 0) {
        if (poll(&p, 1, (int)wait_ms) <= 0) {
            return SCREEN_KEY_NONE;
        }

        ssize_t n = read(STDIN_FILENO, pending, sizeof pending);
        if (n <= 0) {
            bool try_again = n < 0 && (errno == EINTR || errno == EAGAIN);
            return try_again ? SCREEN_KEY_NONE : SCREEN_KEY_GONE;
        }
        pending_n = (size_t)n;
    }

    size_t taken_n = 0;
    int key = decode_key(pending, pending_n, &taken_n);
    pending_n -= taken_n;
    memmove(pending, pending + taken_n, pending_n);
    return key;
}
