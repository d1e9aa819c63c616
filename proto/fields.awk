# fields.awk: makes the header "proto/fields.h" from the .proto files, which are the only list of a message's fields.
#
# Each message becomes FIELDS_NAME(F), with one F(TYPE, name, bound) for each field. proto/msg.h makes the struct from it, and
# proto/codec.c the checks. Numbers, booleans and nested messages need no comment; the other types are written after the field:
#
#   uint32 device = 1; // DEVICE               an identifier: DEVICE, CALL, PROC, AGENT or INC (node/base/id.h)
#   uint32 reason = 2; // ENUM REASON_COUNT    the codec refuses a value at or above the bound
#   string number = 3; // NUMBER               a directory number
#   string name = 4; // STR NAME_LEN           text that fits an array of this size
#
# With `-v numbered=1` it makes "proto/numbered.h" for proto/flat.c: NUMBERED_NAME(F), where F also gets the number of the field.

function snake(name) {
    gsub(/[A-Z]/, "_&", name)
    return tolower(substr(name, 2))
}

function field(type, name, bound, number) {
    if (type !~ /^[A-Z][A-Z0-9]+$/) {
        printf "%s:%d: `%s` needs a comment that gives its C type, and nothing else (proto/fields.awk)\n", FILENAME, FNR, name >"/dev/stderr"
        exit 1
    }
    printf " \\\n    F(%s, %s, %s%s)", type, name, bound == "" ? 0 : bound, numbered ? ", " int(number) : ""
}

BEGIN {
    plain["uint32"] = "U32"
    plain["uint64"] = "U64"
    plain["sint64"] = "I64"
    plain["bool"] = "BOOL"
    print "/* Made from the .proto files by proto/fields.awk. */"
}

$1 == "//"                 { next }
$1 == "message"            { printf "#define %s_%s(F)", numbered ? "NUMBERED" : "FIELDS", toupper(snake($2)) }
$1 == "repeated"           { field("REPEATED", $3, snake($2), $5) }
$3 == "=" && $1 ~ /^[A-Z]/ { field("NESTED", $2, snake($1), $4) }
$3 == "=" && $1 ~ /^[a-z]/ { field($5 == "//" ? $6 : plain[$1], $2, $7, $4) }
/}/                        { print "" }
