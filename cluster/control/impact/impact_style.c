#include "cluster/control/impact/impact_style.h"

#include "cluster/recording/page_style.h"

/* The four effects, the head, the findings, the tables. */
static const char summary[] =
    ".e0{--tone:var(--pass);--tone-bg:var(--pass-bg);--sign:'✓'}"
    ".e1{--tone:var(--dim);--tone-bg:var(--dim-bg);--sign:'↻'}"
    ".e2{--tone:var(--fail);--tone-bg:var(--fail-bg);--sign:'◐'}"
    ".e3{--tone:var(--fail);--tone-bg:var(--fail-bg);--sign:'✕'}"
    ".unknown{--tone:var(--dim);--tone-bg:var(--dim-bg);--sign:'?'}"
    ".why,figcaption{color:var(--soft)}figcaption{font-size:.8em;text-align:center}"
    ".paper{display:none}"
    ".pill::before,.pairs td::before{content:var(--sign) ' '}"
    ".pill.e3,.pairs .e3{background:var(--fail);color:var(--card)}"
    "main{overflow-wrap:break-word}header{padding:14px 2px 4px}h1{font-size:34px}"
    "header p{margin:4px 0 0;color:var(--soft)}"
    "header .answer{font-size:19px;line-height:1.4;color:var(--ink);margin-top:14px}"
    "a{color:inherit;text-decoration-color:var(--line);text-underline-offset:3px}"
    ".cards{grid-template-columns:repeat(4,1fr)}.card b{display:inline;font-size:26px}"
    ".card .pill{float:right;margin-top:6px}.card .pill:not(.e3){color:var(--tone)}"
    ".card small{display:block;color:var(--soft)}"
    "ol{margin:0;padding-left:24px}ol li{padding:8px 0 8px 4px;break-inside:avoid}"
    "ol li+li{border-top:1px solid var(--line)}ol li::marker{color:var(--fail);font-weight:700}"
    "ol p{margin:0}ol .change{margin-top:6px;padding-left:12px;border-left:3px solid var(--pass)}"
    "pre{font:12.5px/1.45 ui-monospace,Menlo,Consolas,monospace;white-space:pre-wrap;"
    "margin:4px 0 0;color:var(--soft)}ul{margin:0;padding-left:20px}"
    ".matrix tbody th{padding-top:14px;color:var(--ink);font-weight:650}"
    ".matrix td{padding-block:5px}.matrix td[data-l]{white-space:nowrap}"
    ".pairs{width:auto;border-collapse:separate;border-spacing:2px;font-size:12.5px}"
    ".pairs th{border:0;padding:2px 6px;text-align:center}.pairs tr>:first-child{text-align:right}"
    ".pairs td{border:0;border-radius:4px;padding:4px 8px;text-align:center;white-space:nowrap;"
    "color:var(--tone);background:var(--tone-bg);font-weight:600}"
    ".many td{padding:2px 6px}.many tfoot th{writing-mode:vertical-lr;text-align:left;padding:4px "
    "0}";

/* Cards, and their two pictures. */
static const char cards[] =
    "div.detail>h2{margin:26px 2px 4px}div.detail>.lead{margin-inline:2px}"
    "article{display:grid;grid-template-columns:minmax(0,3fr) minmax(0,2fr);gap:0 26px;"
    "margin-top:10px;padding:12px 18px;background:var(--card);border:1px solid var(--line);"
    "border-radius:12px;break-inside:avoid}article:has(:target){outline:2px solid var(--n0)}"
    "article.e0{display:block;padding-block:7px;margin-top:6px}"
    "h3 b{scroll-margin-top:24px}"
    "h3{grid-column:1/-1;display:flex;gap:10px;align-items:baseline;margin:0;font:inherit}"
    "article:not(.e0) h3{font-size:1.1em}h3>span+span{min-width:0}"
    "article dl{display:grid;grid-template-columns:9.6em minmax(0,1fr);gap:4px 10px;"
    "align-content:start;margin:8px 0 0;font-size:.92em}article dl:empty{display:none}"
    "dt{color:var(--soft)}dd{margin:0}dd small{display:block;color:var(--soft)}figure{margin:12px "
    "0 0}"
    ".timeline{display:grid;grid-template-columns:auto 3fr 2fr;gap:3px 8px;margin-bottom:10px;"
    "font-size:.8em;color:var(--soft)}.timeline b{font-weight:400}"
    ".timeline svg{height:1.6em;background:#8881;border-bottom:1px solid var(--line)}"
    ".timeline p{display:flex;justify-content:space-between;margin:0}.timeline i{font-style:normal}"
    ".out{fill:var(--fail)}.away{fill:var(--n0);opacity:.25}"
    ".wiring{max-width:var(--w);margin:auto}section>.wiring{max-width:calc(1.35*var(--w))}"
    ".wire{fill:none;stroke:var(--soft)}.private{stroke-width:4}.home,.cti{stroke:var(--n0);stroke-"
    "width:2}"
    ".backup{stroke:var(--n0);stroke-dasharray:3 3}.box{fill:var(--card);stroke:var(--soft)}"
    ".lost{fill:var(--shade);stroke:var(--fail);stroke-width:2}.badge{fill:var(--fail)}"
    ".name,.aside,.badged{text-anchor:middle}.name{fill:var(--ink);font-size:12px;font-weight:600}"
    ".aside{fill:var(--soft);font-size:10px}.badged{fill:var(--card);font-size:9px;font-weight:"
    "700}";

/* On a narrow screen, and on A4. */
static const char narrow[] =
    "@media screen and (max-width:820px){article{display:block;padding:12px 14px}"
    ".cards{grid-template-columns:1fr 1fr}.matrix thead,.matrix .nil{display:none}"
    ".matrix tr{display:flex;flex-wrap:wrap;justify-content:space-between;gap:0 10px;padding:6px 0;"
    "border-bottom:1px solid var(--line)}.matrix td,.matrix tbody th{border:0;padding:0}"
    ".matrix td[data-l]{width:100%;font-size:13px;white-space:normal}"
    ".matrix td[data-l]::before{content:attr(data-l) ': ';color:var(--soft)}}"
    "@media screen and (max-width:520px){h1{font-size:26px}header .answer{font-size:16px}"
    "article dl{display:block}dt{margin-top:6px;font-size:12px;font-weight:600}"
    "h3{display:block}h3 .pill{margin-right:8px}.card{padding:8px 10px}}"
    "@page{size:A4;margin:14mm 14mm 16mm;"
    "@bottom-right{content:counter(page) ' / ' counter(pages);font:9px sans-serif}}"
    "@media print{body,table{font-size:10.5px}th,.pill,.card "
    "span,pre,code,.pairs,.note{font-size:9.5px}"
    "h2{font-size:14px}h2,.lead,tr.kind{break-after:avoid}p.lead{max-width:none}header "
    ".answer{font-size:14px}"
    "section{border:0;padding:4px 0}td,.matrix td{padding-block:2px}"
    ".matrix tbody th{padding:6px 0 2px}.many td{padding:1px "
    "4px}section>.wiring{max-width:var(--w)}"
    "a{text-decoration:none}details,.detail{display:none}.paper{display:block}}";

void impact_style_write(FILE *f)
{
    page_style_write(f);
    fprintf(f, "<style>%s%s%s</style>", summary, cards, narrow);
}
