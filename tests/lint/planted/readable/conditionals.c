int sign(int x)
{
    return x < 0 ? -1 : x > 0 ? 1 : 0; /* PLANTED: a chain of ?: */
}

int larger(int x, int y)
{
    x = y > x ? y : x; /* PLANTED: x = c ? y : x */
    return x;
}

void toggle(int on)
{
    on ? start() : stop(); /* PLANTED: ?: chooses an action */
}
