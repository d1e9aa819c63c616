"use strict";(()=>{var bn,P,Yi,Sr,Lt,Hi,ji,Bi,kr,mn,qe,Vi,$r,Mr,Tr,wl,_n={},vn=[],kl=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,xn=Array.isArray;function Ct(t,e){for(var n in e)t[n]=e[n];return t}function Cr(t){t&&t.parentNode&&t.parentNode.removeChild(t)}function Pr(t,e,n){var r,i,o,a={};for(o in e)o=="key"?r=e[o]:o=="ref"?i=e[o]:a[o]=e[o];if(arguments.length>2&&(a.children=arguments.length>3?bn.call(arguments,2):n),typeof t=="function"&&t.defaultProps!=null)for(o in t.defaultProps)a[o]===void 0&&(a[o]=t.defaultProps[o]);return gn(t,a,r,i,null)}function gn(t,e,n,r,i){var o={type:t,props:e,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:i??++Yi,__i:-1,__u:0};return i==null&&P.vnode!=null&&P.vnode(o),o}function L(t){return t.children}function he(t,e){this.props=t,this.context=e}function jt(t,e){if(e==null)return t.__?jt(t.__,t.__i+1):null;for(var n;e<t.__k.length;e++)if((n=t.__k[e])!=null&&n.__e!=null)return n.__e;return typeof t.type=="function"?jt(t):null}function Ml(t){if(t.__P&&t.__d){var e=t.__v,n=e.__e,r=[],i=[],o=Ct({},e);o.__v=e.__v+1,P.vnode&&P.vnode(o),Nr(t.__P,o,e,t.__n,t.__P.namespaceURI,32&e.__u?[n]:null,r,n??jt(e),!!(32&e.__u),i),o.__v=e.__v,o.__.__k[o.__i]=o,Qi(r,o,i),e.__e=e.__=null,o.__e!=n&&Xi(o)}}function Xi(t){if((t=t.__)!=null&&t.__c!=null)return t.__e=t.__c.base=null,t.__k.some(function(e){if(e!=null&&e.__e!=null)return t.__e=t.__c.base=e.__e}),Xi(t)}function qi(t){(!t.__d&&(t.__d=!0)&&Lt.push(t)&&!yn.__r++||Hi!=P.debounceRendering)&&((Hi=P.debounceRendering)||ji)(yn)}function yn(){try{for(var t,e=1;Lt.length;)Lt.length>e&&Lt.sort(Bi),t=Lt.shift(),e=Lt.length,Ml(t)}finally{Lt.length=yn.__r=0}}function Gi(t,e,n,r,i,o,a,l,c,u,h){var p,f,d,m,b,v,y=r&&r.__k||vn,g=e.length;for(c=Tl(n,e,y,c,g),p=0;p<g;p++)(d=n.__k[p])!=null&&(f=d.__i!=-1&&y[d.__i]||_n,d.__i=p,v=Nr(t,d,f,i,o,a,l,c,u,h),m=d.__e,d.ref&&f.ref!=d.ref&&(f.ref&&Ar(f.ref,null,d),h.push(d.ref,d.__c||m,d)),b==null&&m!=null&&(b=m),4&d.__u?(c=Ki(d,c,t),f.__e&&(f.__e=null)):typeof d.type=="function"&&v!==void 0?c=v:m&&(c=m.nextSibling),d.__u&=-7);return n.__e=b,c}function Tl(t,e,n,r,i){var o,a,l,c,u,h=n.length,p=h,f=0;for(t.__k=new Array(i),o=0;o<i;o++)(a=e[o])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a=="string"||typeof a=="number"||typeof a=="bigint"||a.constructor==String?a=t.__k[o]=gn(null,a,null,null,null):xn(a)?a=t.__k[o]=gn(L,{children:a},null,null,null):a.constructor===void 0&&a.__b>0?a=t.__k[o]=gn(a.type,a.props,a.key,a.ref?a.ref:null,a.__v):t.__k[o]=a,c=o+f,a.__=t,a.__b=t.__b+1,l=null,(u=a.__i=Sl(a,n,c,p))!=-1&&(p--,(l=n[u])&&(l.__u|=2)),l==null||l.__v==null?(u==-1&&(i>h?f--:i<h&&f++),typeof a.type!="function"&&(a.__u|=4)):u!=c&&(u==c-1?f--:u==c+1?f++:(u>c?f--:f++,a.__u|=4))):t.__k[o]=null;if(p)for(o=0;o<h;o++)(l=n[o])!=null&&(2&l.__u)==0&&(l.__e==r&&(r=jt(l)),to(l,l));return r}function Ki(t,e,n){var r,i;if(typeof t.type=="function"){for(r=t.__k,i=0;r&&i<r.length;i++)r[i]&&(r[i].__=t,e=Ki(r[i],e,n));return e}t.__e!=e&&(e&&t.type&&!e.parentNode&&(e=jt(t)),e=n.insertBefore(t.__e,e||null));do e=e&&e.nextSibling;while(e!=null&&e.nodeType==8);return e}function Sl(t,e,n,r){var i,o,a,l=t.key,c=t.type,u=e[n],h=u!=null&&(2&u.__u)==0;if(u===null&&l==null||h&&l==u.key&&c==u.type)return n;if(r>(h?1:0)){for(i=n-1,o=n+1;i>=0||o<e.length;)if((u=e[a=i>=0?i--:o++])!=null&&(2&u.__u)==0&&l==u.key&&c==u.type)return a}return-1}function zi(t,e,n){e[0]=="-"?t.setProperty(e,n??""):t[e]=n==null?"":typeof n!="number"||kl.test(e)?n:n+"px"}function dn(t,e,n,r,i){var o,a;t:if(e=="style")if(typeof n=="string")t.style.cssText=n;else{if(typeof r=="string"&&(t.style.cssText=r=""),r)for(e in r)n&&e in n||zi(t.style,e,"");if(n)for(e in n)r&&n[e]==r[e]||zi(t.style,e,n[e])}else if(e[0]=="o"&&e[1]=="n")o=e!=(e=e.replace(Vi,"$1")),a=e.toLowerCase(),e=a in t||e=="onFocusOut"||e=="onFocusIn"?a.slice(2):e.slice(2),t.l||(t.l={}),t.l[e+o]=n,n?r?n[qe]=r[qe]:(n[qe]=$r,t.addEventListener(e,o?Tr:Mr,o)):t.removeEventListener(e,o?Tr:Mr,o);else{if(i=="http://www.w3.org/2000/svg")e=e.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(e!="width"&&e!="height"&&e!="href"&&e!="list"&&e!="form"&&e!="tabIndex"&&e!="download"&&e!="rowSpan"&&e!="colSpan"&&e!="role"&&e!="popover"&&e in t)try{t[e]=n??"";break t}catch{}typeof n=="function"||(n==null||n===!1&&e[4]!="-"?t.removeAttribute(e):t.setAttribute(e,e=="popover"&&n==1?"":n))}}function Wi(t){return function(e){if(this.l){var n=this.l[e.type+t];if(e[mn]==null)e[mn]=$r++;else if(e[mn]<n[qe])return;return n(P.event?P.event(e):e)}}}function Nr(t,e,n,r,i,o,a,l,c,u){var h,p,f,d,m,b,v,y,g,T,M,R,x,E,k,Z,Q=e.type;if(e.constructor!==void 0)return null;128&n.__u&&(c=!!(32&n.__u),o=[l=e.__e=n.__e]),(h=P.__b)&&h(e);t:if(typeof Q=="function"){p=a.length;try{if(g=e.props,T=Q.prototype&&Q.prototype.render,M=(h=Q.contextType)&&r[h.__c],R=h?M?M.props.value:h.__:r,n.__c?y=(f=e.__c=n.__c).__=f.__E:(T?e.__c=f=new Q(g,R):(e.__c=f=new he(g,R),f.constructor=Q,f.render=Cl),M&&M.sub(f),f.state||(f.state={}),f.__n=r,d=f.__d=!0,f.__h=[],f._sb=[]),T&&f.__s==null&&(f.__s=f.state),T&&Q.getDerivedStateFromProps!=null&&(f.__s==f.state&&(f.__s=Ct({},f.__s)),Ct(f.__s,Q.getDerivedStateFromProps(g,f.__s))),m=f.props,b=f.state,f.__v=e,d)T&&Q.getDerivedStateFromProps==null&&f.componentWillMount!=null&&f.componentWillMount(),T&&f.componentDidMount!=null&&f.__h.push(f.componentDidMount);else{if(T&&Q.getDerivedStateFromProps==null&&g!==m&&f.componentWillReceiveProps!=null&&f.componentWillReceiveProps(g,R),e.__v==n.__v||!f.__e&&f.shouldComponentUpdate!=null&&f.shouldComponentUpdate(g,f.__s,R)===!1){e.__v!=n.__v&&(f.props=g,f.state=f.__s,f.__d=!1),e.__e=n.__e,e.__k=n.__k,e.__k.some(function(gt){gt&&(gt.__=e)}),vn.push.apply(f.__h,f._sb),f._sb=[],f.__h.length&&a.push(f),l=jt(n);break t}f.componentWillUpdate!=null&&f.componentWillUpdate(g,f.__s,R),T&&f.componentDidUpdate!=null&&f.__h.push(function(){f.componentDidUpdate(m,b,v)})}if(f.context=R,f.props=g,f.__P=t,f.__e=!1,x=P.__r,E=0,T)f.state=f.__s,f.__d=!1,x&&x(e),h=f.render(f.props,f.state,f.context),vn.push.apply(f.__h,f._sb),f._sb=[];else do f.__d=!1,x&&x(e),h=f.render(f.props,f.state,f.context),f.state=f.__s;while(f.__d&&++E<25);f.state=f.__s,f.getChildContext!=null&&(r=Ct(Ct({},r),f.getChildContext())),T&&!d&&f.getSnapshotBeforeUpdate!=null&&(v=f.getSnapshotBeforeUpdate(m,b)),k=h!=null&&h.type===L&&h.key==null?Ji(h.props.children):h,l=Gi(t,xn(k)?k:[k],e,n,r,i,o,a,l,c,u),f.base=e.__e,e.__u&=-161,f.__h.length&&a.push(f),y&&(f.__E=f.__=null)}catch(gt){if(a.length=p,e.__v=null,c||o!=null){if(gt.then){for(e.__u|=c?160:128;l&&l.nodeType==8&&l.nextSibling;)l=l.nextSibling;o!=null&&(o[o.indexOf(l)]=null),e.__e=l}else if(o!=null)for(Z=o.length;Z--;)Cr(o[Z])}else e.__e=n.__e;e.__k==null&&(e.__k=n.__k||[]),gt.then||Zi(e),P.__e(gt,e,n)}}else o==null&&e.__v==n.__v?(e.__k=n.__k,e.__e=n.__e):l=e.__e=$l(n.__e,e,n,r,i,o,a,c,u);return(h=P.diffed)&&h(e),128&e.__u?void 0:l}function Zi(t){t&&(t.__c&&(t.__c.__e=!0),t.__k&&t.__k.some(Zi))}function Qi(t,e,n){for(var r=0;r<n.length;r++)Ar(n[r],n[++r],n[++r]);P.__c&&P.__c(e,t),t.some(function(i){try{t=i.__h,i.__h=[],t.some(function(o){o.call(i)})}catch(o){P.__e(o,i.__v)}})}function Ji(t){return typeof t!="object"||t==null||t.__b>0?t:xn(t)?t.map(Ji):t.constructor!==void 0?null:Ct({},t)}function $l(t,e,n,r,i,o,a,l,c){var u,h,p,f,d,m,b,v=n.props||_n,y=e.props,g=e.type;if(g=="svg"?i="http://www.w3.org/2000/svg":g=="math"?i="http://www.w3.org/1998/Math/MathML":i||(i="http://www.w3.org/1999/xhtml"),o!=null){for(u=0;u<o.length;u++)if((d=o[u])&&"setAttribute"in d==!!g&&(g?d.localName==g:d.nodeType==3)){t=d,o[u]=null;break}}if(t==null){if(g==null)return document.createTextNode(y);t=document.createElementNS(i,g,y.is&&y),l&&(P.__m&&P.__m(e,o),l=!1),o=null}if(g==null)v===y||l&&t.data==y||(t.data=y);else{if(o=g=="textarea"&&y.defaultValue!=null?null:o&&bn.call(t.childNodes),!l&&o!=null)for(v={},u=0;u<t.attributes.length;u++)v[(d=t.attributes[u]).name]=d.value;for(u in v)d=v[u],u=="dangerouslySetInnerHTML"?p=d:u=="children"||u in y||u=="value"&&"defaultValue"in y||u=="checked"&&"defaultChecked"in y||dn(t,u,null,d,i);for(u in y)d=y[u],u=="children"?f=d:u=="dangerouslySetInnerHTML"?h=d:u=="value"?m=d:u=="checked"?b=d:l&&typeof d!="function"||v[u]===d||dn(t,u,d,v[u],i);if(h)l||p&&(h.__html==p.__html||h.__html==t.innerHTML)||(t.innerHTML=h.__html),e.__k=[];else if(p&&(t.innerHTML=""),Gi(e.type=="template"?t.content:t,xn(f)?f:[f],e,n,r,g=="foreignObject"?"http://www.w3.org/1999/xhtml":i,o,a,o?o[0]:n.__k&&jt(n,0),l,c),o!=null)for(u=o.length;u--;)Cr(o[u]);l&&g!="textarea"||(u="value",g=="progress"&&m==null?t.removeAttribute("value"):m!=null&&(m!==t[u]||g=="progress"&&!m||g=="option"&&m!=v[u])&&dn(t,u,m,v[u],i),u="checked",b!=null&&b!=t[u]&&dn(t,u,b,v[u],i))}return t}function Ar(t,e,n){try{if(typeof t=="function"){var r=typeof t.__u=="function";r&&t.__u(),r&&e==null||(t.__u=t(e))}else t.current=e}catch(i){P.__e(i,n)}}function to(t,e,n){var r,i;if(P.unmount&&P.unmount(t),(r=t.ref)&&(r.current&&r.current!=t.__e||Ar(r,null,e)),(r=t.__c)!=null){if(r.componentWillUnmount)try{r.componentWillUnmount()}catch(o){P.__e(o,e)}r.base=r.__P=r.__n=null}if(r=t.__k)for(i=0;i<r.length;i++)r[i]&&to(r[i],e,n||typeof t.type!="function");n||Cr(t.__e),t.__c=t.__=t.__e=void 0}function Cl(t,e,n){return this.constructor(t,n)}function Rr(t,e,n){var r,i,o,a;e==document&&(e=document.documentElement),P.__&&P.__(t,e),i=(r=typeof n=="function")?null:n&&n.__k||e.__k,o=[],a=[],Nr(e,t=(!r&&n||e).__k=Pr(L,null,[t]),i||_n,_n,e.namespaceURI,!r&&n?[n]:i?null:e.firstChild?bn.call(e.childNodes):null,o,!r&&n?n:i?i.__e:e.firstChild,r,a),Qi(o,t,a),t.props.children=null}bn=vn.slice,P={__e:function(t,e,n,r){for(var i,o,a;e=e.__;)if((i=e.__c)&&!i.__)try{if((o=i.constructor)&&o.getDerivedStateFromError!=null&&(i.setState(o.getDerivedStateFromError(t)),a=i.__d),i.componentDidCatch!=null&&(i.componentDidCatch(t,r||{}),a=i.__d),a)return i.__E=i}catch(l){t=l}throw t}},Yi=0,Sr=function(t){return t!=null&&t.constructor===void 0},he.prototype.setState=function(t,e){var n;n=this.__s!=null&&this.__s!=this.state?this.__s:this.__s=Ct({},this.state),typeof t=="function"&&(t=t(Ct({},n),this.props)),t&&Ct(n,t),t!=null&&this.__v&&(e&&this._sb.push(e),qi(this))},he.prototype.forceUpdate=function(t){this.__v&&(this.__e=!0,t&&this.__h.push(t),qi(this))},he.prototype.render=L,Lt=[],ji=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,Bi=function(t,e){return t.__v.__b-e.__v.__b},yn.__r=0,kr=Math.random().toString(8),mn="__d"+kr,qe="__a"+kr,Vi=/(PointerCapture)$|Capture$/i,$r=0,Mr=Wi(!1),Tr=Wi(!0),wl=0;var pe,I,Er,eo,kn=0,uo=[],H=P,no=H.__b,ro=H.__r,io=H.diffed,oo=H.__c,so=H.unmount,ao=H.__;function Mn(t,e){H.__h&&H.__h(I,t,kn||e),kn=0;var n=I.__H||(I.__H={__:[],__h:[]});return t>=n.__.length&&n.__.push({}),n.__[t]}function nt(t){return kn=1,Pl(co,t)}function Pl(t,e,n){var r=Mn(pe++,2);if(r.t=t,!r.__c&&(r.__=[n?n(e):co(void 0,e),function(l){var c=r.__N?r.__N[0]:r.__[0],u=r.t(c,l);c!==u&&(r.__N=[u,r.__[1]],r.__c.setState({}))}],r.__c=I,!I.__f)){var i=function(l,c,u){if(!r.__c.__H)return!0;var h=!1,p=r.__c.props!==l;if(r.__c.__H.__.some(function(d){if(d.__N){h=!0;var m=d.__[0];d.__=d.__N,d.__N=void 0,m!==d.__[0]&&(p=!0)}}),o){var f=o.call(this,l,c,u);return h?f||p:f}return!h||p};I.__f=!0;var o=I.shouldComponentUpdate,a=I.componentWillUpdate;I.componentWillUpdate=function(l,c,u){if(this.__e){var h=o;o=void 0,i(l,c,u),o=h}a&&a.call(this,l,c,u)},I.shouldComponentUpdate=i}return r.__N||r.__}function ot(t,e){var n=Mn(pe++,3);!H.__s&&Fr(n.__H,e)&&(n.__=t,n.u=e,I.__H.__h.push(n))}function de(t,e){var n=Mn(pe++,4);!H.__s&&Fr(n.__H,e)&&(n.__=t,n.u=e,I.__h.push(n))}function me(t){return kn=5,ft(function(){return{current:t}},[])}function ft(t,e){var n=Mn(pe++,7);return Fr(n.__H,e)&&(n.__=t(),n.__H=e,n.__h=t),n.__}function Nl(){for(var t;t=uo.shift();){var e=t.__H;if(t.__P&&e)try{e.__h.some(wn),e.__h.some(Or),e.__h=[]}catch(n){e.__h=[],H.__e(n,t.__v)}}}H.__b=function(t){I=null,no&&no(t)},H.__=function(t,e){t&&e.__k&&e.__k.__m&&(t.__m=e.__k.__m),ao&&ao(t,e)},H.__r=function(t){ro&&ro(t),pe=0;var e=(I=t.__c).__H;e&&(Er===I?(e.__h=[],I.__h=[],e.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):(e.__h.some(wn),e.__h.some(Or),e.__h=[],pe=0)),Er=I},H.diffed=function(t){io&&io(t);var e=t.__c;e&&e.__H&&(e.__H.__h.length&&(uo.push(e)!==1&&eo===H.requestAnimationFrame||((eo=H.requestAnimationFrame)||Al)(Nl)),e.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),Er=I=null},H.__c=function(t,e){e.some(function(n){try{n.__h.some(wn),n.__h=n.__h.filter(function(r){return!r.__||Or(r)})}catch(r){e.some(function(i){i.__h&&(i.__h=[])}),e=[],H.__e(r,n.__v)}}),oo&&oo(t,e)},H.unmount=function(t){so&&so(t);var e,n=t.__c;n&&n.__H&&(n.__H.__.some(function(r){try{wn(r)}catch(i){e=i}}),n.__H=void 0,e&&H.__e(e,n.__v))};var lo=typeof requestAnimationFrame=="function";function Al(t){var e,n=function(){clearTimeout(r),lo&&cancelAnimationFrame(e),setTimeout(t)},r=setTimeout(n,35);lo&&(e=requestAnimationFrame(n))}function wn(t){var e=I,n=t.__c;typeof n=="function"&&(t.__c=void 0,n()),I=e}function Or(t){var e=I;t.__c=t.__(),I=e}function Fr(t,e){return!t||t.length!==e.length||e.some(function(n,r){return n!==t[r]})}function co(t,e){return typeof e=="function"?e(t):e}var Rl=Symbol.for("preact-signals");function Cn(){if(Pt>1)Pt--;else{var t,e=!1;for((function(){var i=Sn;for(Sn=void 0;i!==void 0;){var o=i.S;if(o.v===i.v)for(var a=o.t;a!==void 0;a=a.x)a.i===i.i&&(a.i=o.i);i=i.o}})();We!==void 0;){var n=We;for(We=void 0,Tn++;n!==void 0;){var r=n.u;if(n.u=void 0,n.f&=-3,!(8&n.f)&&ho(n))try{n.c()}catch(i){e||(t=i,e=!0)}n=r}}if(Tn=0,Pt--,e)throw t}}function xt(t){if(Pt>0)return t();Dr=++El,Pt++;try{return t()}finally{Cn()}}var ze,D=void 0;function Bt(t){var e=D,n=ze;D=void 0,ze=void 0;try{return t()}finally{D=e,ze=n}}var We=void 0,Pt=0,Tn=0,El=0,Dr=0,Sn=void 0,$n=0;function fo(t){if(D!==void 0){var e=t.n;if(e===void 0||e.t!==D)return e={i:0,S:t,p:D.s,n:void 0,t:D,e:void 0,x:void 0,r:e},D.s!==void 0&&(D.s.n=e),D.s=e,t.n=e,32&D.f&&t.S(e),e;if(e.i===-1)return e.i=0,e.n!==void 0&&(e.n.p=e.p,e.p!==void 0&&(e.p.n=e.n),e.p=D.s,e.n=void 0,D.s.n=e,D.s=e),e}}function z(t,e){this.v=t,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=e?.watched,this.Z=e?.unwatched,this.name=e?.name}z.prototype.brand=Rl;z.prototype.h=function(){return!0};z.prototype.S=function(t){var e=this,n=this.t;n!==t&&t.e===void 0&&(t.x=n,this.t=t,n!==void 0?n.e=t:Bt(function(){var r;(r=e.W)==null||r.call(e)}))};z.prototype.U=function(t){var e=this;if(this.t!==void 0){var n=t.e,r=t.x;n!==void 0&&(n.x=r,t.e=void 0),r!==void 0&&(r.e=n,t.x=void 0),t===this.t&&(this.t=r,r===void 0&&Bt(function(){var i;(i=e.Z)==null||i.call(e)}))}};z.prototype.subscribe=function(t){var e=this;return Xt(function(){var n=e.value;Bt(function(){return t(n)})},{name:"sub"})};z.prototype.valueOf=function(){return this.value};z.prototype.toString=function(){return this.value+""};z.prototype.toJSON=function(){return this.value};z.prototype.peek=function(){var t=this;return Bt(function(){return t.value})};Object.defineProperty(z.prototype,"value",{get:function(){var t=fo(this);return t!==void 0&&(t.i=this.i),this.v},set:function(t){if(t!==this.v){if(Tn>100)throw new Error("Cycle detected");(function(n){Pt!==0&&Tn===0&&n.l!==Dr&&(n.l=Dr,Sn={S:n,v:n.v,i:n.i,o:Sn})})(this),this.v=t,this.i++,$n++,Pt++;try{for(var e=this.t;e!==void 0;e=e.x)e.t.N()}finally{Cn()}}}});function $(t,e){return new z(t,e)}function ho(t){for(var e=t.s;e!==void 0;e=e.n)if(e.S.i!==e.i||!e.S.h()||e.S.i!==e.i)return!0;return!1}function po(t){for(var e=t.s;e!==void 0;e=e.n){var n=e.S.n;if(n!==void 0&&(e.r=n),e.S.n=e,e.i=-1,e.n===void 0){t.s=e;break}}}function mo(t){for(var e=t.s,n=void 0;e!==void 0;){var r=e.p;e.i===-1?(e.S.U(e),r!==void 0&&(r.n=e.n),e.n!==void 0&&(e.n.p=r)):n=e,e.S.n=e.r,e.r!==void 0&&(e.r=void 0),e=r}t.s=n}function Vt(t,e){z.call(this,void 0,e),this.x=t,this.s=void 0,this.g=$n-1,this.f=4}Vt.prototype=new z;Vt.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===$n))return!0;if(this.g=$n,this.f|=1,this.i>0&&!ho(this))return this.f&=-2,!0;var t=D;try{po(this),D=this;var e=this.x();(16&this.f||this.v!==e||this.i===0)&&(this.v=e,this.f&=-17,this.i++)}catch(n){this.v=n,this.f|=16,this.i++}return D=t,mo(this),this.f&=-2,!0};Vt.prototype.S=function(t){if(this.t===void 0){this.f|=36;for(var e=this.s;e!==void 0;e=e.n)e.S.S(e)}z.prototype.S.call(this,t)};Vt.prototype.U=function(t){if(this.t!==void 0&&(z.prototype.U.call(this,t),this.t===void 0)){this.f&=-33;for(var e=this.s;e!==void 0;e=e.n)e.S.U(e)}};Vt.prototype.N=function(){if(!(2&this.f)){this.f|=6;for(var t=this.t;t!==void 0;t=t.x)t.t.N()}};Object.defineProperty(Vt.prototype,"value",{get:function(){if(1&this.f)throw new Error("Cycle detected");var t=fo(this);if(this.h(),t!==void 0&&(t.i=this.i),16&this.f)throw this.v;return this.v}});function Nt(t,e){return new Vt(t,e)}function go(t){var e=t.j;if(t.j=void 0,typeof e=="function"){Pt++;var n=D;D=void 0;try{e()}catch(r){throw t.x=void 0,t.f&=-2,t.f|=8,Lr(t),r}finally{D=n,Cn()}}}function Lr(t){for(var e=t.s;e!==void 0;e=e.n)e.S.U(e);t.s=void 0,go(t)}function Ol(t){if(D!==this)throw new Error("Out-of-order effect");mo(this),D=t,this.f&=-2;try{8&this.f&&Lr(this)}finally{Cn()}}function ge(t,e){this.x=t,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=e?.name,ze&&ze.push(this)}ge.prototype.c=function(){var t=this.S();try{if(8&this.f||this.x===void 0)return;var e=this.x();typeof e=="function"&&(this.j=e)}finally{t()}};ge.prototype.S=function(){if(1&this.f)throw new Error("Cycle detected");this.f|=1,this.f&=-9,go(this),po(this),Pt++;var t=D;return D=this,Ol.bind(this,t)};ge.prototype.N=function(){2&this.f||(this.f|=2,this.u=We,We=this)};ge.prototype.d=function(){this.x=void 0,this.f|=8,1&this.f||Lr(this)};ge.prototype.dispose=function(){this.d()};function Xt(t,e){var n=new ge(t,e);try{n.c()}catch(i){throw n.d(),i}var r=n.d.bind(n);return r[Symbol.dispose]=r,r}var _o,Nn,Pn,Dl=typeof window<"u"&&!!window.__PREACT_SIGNALS_DEVTOOLS__;var vo=[];Xt(function(){_o=this.N})();function Gt(t,e){P[t]=e.bind(null,P[t]||function(){})}function Ye(t){if(Pn){var e=Pn;Pn=void 0,e()}Pn=t&&t.S()}function yo(t){var e=this,n=t.data,r=Il(n);r.name="ReactiveDom",r.value=n;var i=ft(function(){for(var l=e,c=e.__v;c=c.__;)if(c.__c){c.__c.__$f|=4;break}var u=Nt(function(){var d=r.value.value;return d===0?0:d===!0?"":d||""}),h=Nt(function(){return!Array.isArray(u.value)&&!Sr(u.value)}),p=Xt(function(){if(this.N=bo,h.value){var d=u.value;l.__v&&l.__v.__e&&l.__v.__e.nodeType===3&&(l.__v.__e.data=d)}}),f=e.__$u.d;return e.__$u.d=function(){p(),f.call(this)},[h,u]},[]),o=i[0],a=i[1];return o.value?a.peek():a.value}yo.displayName="ReactiveTextNode";Object.defineProperties(z.prototype,{constructor:{configurable:!0,value:Pr(L,null).constructor},type:{configurable:!0,value:yo},props:{configurable:!0,get:function(){var t=this;return{data:{get value(){return t.value}}}}},__b:{configurable:!0,value:1}});Gt("__b",function(t,e){if(Ye(),Nn=void 0,typeof e.type=="string"){var n,r=e.props;for(var i in r)if(i!=="children"){var o=r[i];o instanceof z&&(n||(e.__np=n={}),n[i]=o,r[i]=o.peek())}}t(e)});Gt("__r",function(t,e){if(t(e),e.type!==L){Ye();var n,r=e.__c;r&&(r.__$f&=-2,(n=r.__$u)===void 0&&(r.__$u=n=(function(i,o){var a;return Xt(function(){a=this},{name:o}),a.c=i,a})((function(i){return function(){var o;Dl&&((o=this.y)==null||o.call(this)),i.__$f|=1,i.setState({})}})(r),typeof e.type=="function"?e.type.displayName||e.type.name:""))),Nn=r,Ye(n)}});Gt("__e",function(t,e,n,r){Ye(),Nn=void 0,t(e,n,r)});Gt("diffed",function(t,e){Ye(),Nn=void 0;var n;if(typeof e.type=="string"&&(n=e.__e)){var r=e.__np,i=e.props,o=n.U;if(o)for(var a in o){var l=o[a];l===void 0||r&&a in r||(l.d(),o[a]=void 0)}if(r){o||(o={},n.U=o);for(var c in r){var u=o[c],h=r[c];u===void 0?(u=Ll(n,c,h,i),o[c]=u):u.o(h,i)}}}t(e)});function Ll(t,e,n,r){var i=e in t&&t.ownerSVGElement===void 0,o=$(n);return{o:function(a,l){o.value=a,r=l},d:Xt(function(){this.N=bo;var a=o.value.value;r[e]!==a&&(r[e]=a,i?t[e]=a:a!=null&&(a!==!1||e[4]==="-")?t.setAttribute(e,a):t.removeAttribute(e))})}}Gt("unmount",function(t,e){if(typeof e.type=="string"){var n=e.__e;if(n){var r=n.U;if(r){n.U=void 0;for(var i in r){var o=r[i];o&&o.d()}}}var a=e.__np;if(a){var l=e.props;for(var c in a)l[c]=a[c]}e.__np=void 0}else{var u=e.__c;if(u){u.__$f|=8;var h=u.__$u;h&&(u.__$u=void 0,h.d());var p=u.__$m;if(p){u.__$m=void 0;for(var f;f=p.pop();)f[Symbol.dispose]&&f[Symbol.dispose]()}}}t(e)});Gt("__k",function(t){return Bt(t)});Gt("__h",function(t,e,n,r){r<3&&(e.__$f|=2),t(e,n,r)});he.prototype.shouldComponentUpdate=function(t,e){if(this.__R)return!0;var n=this.__$u,r=n&&n.s!==void 0;for(var i in e)return!0;if(this.__f||typeof this.u=="boolean"&&this.u===!0){var o=2&this.__$f;if(!(r||o||4&this.__$f)||1&this.__$f)return!0}else if(!(r||4&this.__$f)||3&this.__$f)return!0;for(var a in t)if(a!=="__source"&&t[a]!==this.props[a])return!0;for(var l in this.props)if(!(l in t))return!0;return!1};function Il(t,e){return ft(function(){return $(t,e)},[])}var Ul=function(t){queueMicrotask(function(){queueMicrotask(t)})};function Hl(){xt(function(){for(var t;t=vo.shift();)_o.call(t)})}function bo(){vo.push(this)===1&&(P.requestAnimationFrame||Ul)(Hl)}var J=document.getElementById("index-0")!==null;async function xo(t){let e=atob(document.getElementById(t)?.textContent??""),n=Uint8Array.from(e,r=>r.charCodeAt(0));return new Response(new Blob([n]).stream().pipeThrough(new DecompressionStream("deflate"))).json()}var Ir=new Map;function wo(t,e){return Ir.has(t)||Ir.set(t,e()),Ir.get(t)}var An=t=>wo(t,()=>xo(t));function ko(t,e){if(Array.isArray(e))return e[0];let n=Array.isArray(t)?[...t]:{...t};for(let[r,i]of Object.entries(e))i===0?delete n[r]:n[r]=ko(n[r],i);return n}async function ql(t){let e;return(await xo(`frames-${t}`)).map(([n,r])=>(e=ko(e,r),[n,e]))}async function zl(t,e){let n=Math.min(Math.max(e,t.from_us),t.until_us),r=t.frames_us.findLastIndex(o=>o<=n);return{...(await wo(`frames-${r}`,()=>ql(r))).findLast(([o])=>o<=n)?.[1],at_us:n,wall_us:n+t.wall_offset_us,begin_us:t.from_us,read_us:t.until_us,end_us:t.until_us}}async function Wl(t,e,n){let r=a=>Math.floor((Math.min(Math.max(a,t.from_us),t.until_us)-t.from_us)/t.messages_us),i=[];for(let a=r(e);a<=r(n);a++){let l=a===r(e)?-1/0:t.from_us+a*t.messages_us;i.push(...(await An(`messages-${a}`)).filter(c=>c.sent_us>=l))}let o=a=>Math.max(a.sent_us,a.due_us??0,a.received_us??0,a.delayed_until_us??0);return i.filter(a=>a.sent_us<=n&&o(a)>=e)}async function Yl(t,e,n=1/0){let r=(await An("stops-0"))[t];return e!==void 0?r.find(i=>i>e)??null:r.findLast(i=>i<n)??null}var jl={cluster:null,cuts:!1,power:!1,machines:!1,power_hints:{},cannot_break:"this is a replay",simulated:!1};async function Mo(t,e){let n=await An("index-0"),r=e;switch(t){case"session":return jl;case"site":case"course":case"verdict":return n[t];case"frame":return zl(n,r.at_us??1/0);case"messages":return{messages:await Wl(n,r.from_us,r.until_us)};case"stop":return{at_us:await Yl(r.kind,r.after_us,r.before_us)};default:throw new Error("a replay does not hold this")}}async function To(t){let e=await An("calls-0"),n=o=>t.includes(o)?t[t.indexOf(o)+1]:void 0,[r,i]=[n("--call"),n("--before")];if(r){let o=e.rows.find(a=>`${a.RecoveryKey}`===r);if(!o)throw new Error("This replay does not hold that call.");return{story:e.stories[`${o.CallReferenceID}`]}}return i?{rows:e.rows.filter(a=>Number(a.WallUs)<=Date.parse(i)*1e3).slice(-Number(n("--tail")))}:e}var Rn=new URLSearchParams(location.hash.slice(1));function Bl(){let t=Rn.get("token")??sessionStorage.getItem("token")??"";return sessionStorage.setItem("token",t),Rn.delete("token"),history.replaceState(null,"",`#${Rn}`),t}var Ur=J?"":Bl(),tt=$(Object.fromEntries(Rn));addEventListener("hashchange",()=>{let t=new URLSearchParams(location.hash.slice(1));t.has("token")?location.reload():tt.value=Object.fromEntries(t)});function En(t){return`${new URLSearchParams(Object.entries(t).filter(([,e])=>e!==void 0))}`}var W=t=>`#${En(t)}`;var q=$(null),On=$("");function _e(t){let e=q.peek()?.power_hints??{};return Object.hasOwn(e,t)?e[t]:void 0}function Fn(){let t="The server of this page does not answer.",e="What it shows is out of date. After `rehome down` and `rehome up`, run `rehome open` again.";if(!q.peek()?.machines)return`${t} ${e} If the recorder was killed, run \`rehome start recorder\`.`;let n=_e(On.peek()),r=n?` If it ran on the machine of ${On.peek()}, run \`${n}\`.`:"";return`${t}${r} While the cluster is up, \`rehome open\` starts the server and prints its address.`}var ve=(t,e={})=>`api/v1/${t}?${En({...e,token:Ur})}`;async function So(t){try{let e=await fetch(t);return e.ok?(await e.body?.cancel(),""):(await e.json()).error}catch{return""}}async function j(t,e={},n={}){if(J)return await Mo(t,e);let r={Authorization:`Bearer ${Ur}`},i=await fetch(`api/v1/${t}?${En(e)}`,{...n,headers:r}).catch(()=>{throw new Error(Fn())}),o=await i.json();if(!i.ok)throw new Error(o.error);return o}var Hr=(t,e)=>j(t,{},{method:"POST",body:JSON.stringify(e)});async function ht(...t){if(J)return await To(t);let e=await Hr("commands",t);if(e.exit!==0&&e.output===null)throw new Error(e.said.replace(/^rehome: /,""));return e.output}var It=t=>t instanceof Error?t.message:`${t}`;function et(t,e,n=0){let[r,i]=nt({});return ot(()=>{let o=!0,a=setTimeout(()=>e().then(l=>o&&i({value:l}),l=>o&&i({error:It(l)})),n);return()=>{o=!1,clearTimeout(a)}},[t]),r}var Vl=0;function s(t,e,n,r,i,o){e||(e={});var a,l,c=e;if("ref"in c)for(l in c={},e)l=="ref"?a=e[l]:c[l]=e[l];var u={type:t,props:c,key:n,ref:a,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:--Vl,__i:-1,__u:0,__source:i,__self:o};if(typeof t=="function"&&(a=t.defaultProps))for(l in a)c[l]===void 0&&(c[l]=a[l]);return P.vnode&&P.vnode(u),u}function ye({ending:t,run:e}){let n=(r,i)=>e&&s("a",{href:`${ve("report",{run:e})}#${r}`,target:"_blank",rel:"noreferrer",children:i});return s("div",{class:"ending",children:[t.reasons.map(r=>s("div",{class:"reason",children:[s("p",{class:"why",children:[r.check,": ",r.text]}),e&&s("p",{children:[n(r.anchor,"See the evidence"),r.command&&s(L,{children:[", or type"," ",s("code",{children:[r.command," --run ",e]})]})]}),r.advice&&s("p",{children:["Next: ",r.advice]})]},r.index)),t.also&&s("p",{children:t.also}),t.programs.map((r,i)=>s("p",{children:r},i)),s("p",{class:"cost",children:t.cost}),s("p",{class:"sub",children:[t.checks," ",n("checks","List them")]})]})}var st=$(null);var Xl=["add","remove","snapshot"],je=$(null),Dn=t=>`${t.changes.value} ${t.head.value?.at_us}`,qr=t=>et(`${t.changes.value}`,async()=>t.simulated?j("sim"):void 0).value;function $o(t){let[e="",n="",r=""]=t,i=l=>t.includes(l)?t[t.indexOf(l)+1]:void 0,[o,a]=[i("--service"),i("--net")];switch(e){case"kill":return{step:"break",target:n,how:i("--how")??"crash",...o&&{service:o}};case"start":return{step:"heal",target:n};case"partition":return{step:"cut",sides:n,one_way:t.includes("--one-way"),...a&&{net:a}};case"forward":return{step:"write",target:i("--node")??""};case"phone":return{step:"register"};case"raft":return{step:n==="timeout"?"time_out":n,target:r};default:return{step:e}}}function be(t,e){return t.inOrder(async()=>{await t.send("act",{after_us:t.now,action:e});let n=Xl.includes(e.step)&&!t.playing.peek();st.value=n?{text:"The order is given. Play, or step, to see what follows.",tone:"neutral"}:null})}function Ln(t,e){return t.playing.value=!1,t.inOrder(async()=>{await t.send("open",{lesson:e}),st.value=null,location.hash=W({view:"raft"})})}function Be(t){return t.playing.value=!1,t.inOrder(async()=>{if(je.peek()?.state!==Dn(t)){let e=await t.send("save",{});je.value={...e,state:Dn(t)}}return je.peek()})}var zr=$(0),Ve=t=>["rehome",...t.filter(e=>e!=="--no-wait").map(e=>e.includes(" ")?`'${e}'`:e)].join(" ");async function Gl(t){st.value={text:`Running ${Ve(t)} \u2026`,tone:"neutral"};try{let{verdict:e,ending:n,run:r}=await ht(...t)??{};st.value=e?{text:`Verdict: ${e}.`,ending:n,tone:e,run:r?.split("/").pop()}:null}catch(e){st.value={text:It(e),tone:"fail"}}zr.value++}async function Kl(t){let e=await navigator.clipboard?.writeText(Ve(t)).then(()=>!0,()=>!1);st.value={text:`${e?"Copied":"The command is"}: ${Ve(t)}`,tone:"neutral"}}var B=()=>tt.value.run&&tt.value.view!=="runs"?"this is a recorded run":q.value?.cannot_break??"";function V({playback:t,label:e,words:n,lacks:r,before:i}){let o=B()||r;return t?.simulated?s("button",{type:"button",class:"simulated",disabled:!!o,title:o||void 0,onClick:()=>{i?.(),be(t,$o(n))},children:e}):s("span",{class:"action",children:[s("button",{type:"button",disabled:!!o,title:o||Ve(n),onClick:()=>{t?.follow(),i?.(),Gl(n)},children:e}),s("button",{type:"button",title:"Copy as command","aria-label":`Copy as command: ${Ve(n)}`,onClick:()=>Kl(n),children:"\u2750"})]})}function Co(){let t=st.value;return s("output",{children:t&&s("div",{class:`notice ${t.tone}`,children:[s("div",{children:[t.text," ",t.run&&s("a",{href:W({run:t.run}),children:"Open the run"}),t.ending&&s(ye,{ending:t.ending,run:t.run})]}),s("button",{type:"button","aria-label":"Dismiss",onClick:()=>{st.value=null},children:"\u2715"})]})})}var At=t=>t.toLocaleString("en"),pt=(t,e)=>`${At(t)} ${e}${t===1?"":"s"}`;function O(t){let e=Math.max(t,0)/1e6;return e<1?`${Math.floor(e*1e3)} ms`:e<120?`${e.toFixed(e<10?1:0)} s`:e<7200?`${Math.floor(e/60)} min`:`${(e/3600).toFixed(1)} h`}function wt(t,e,n=0){return new Date(Math.round((t.wall_us-t.at_us+e)/1e3)).toISOString().slice(11,n?20+n:19)}var dt=t=>["down","hung","unreachable"].includes(t);function Ut(t){return dt(t)?"fail":t==="impaired"||t==="candidate"?"inconclusive":t==="leader"||t==="active"?"pass":"neutral"}var Wr=t=>`n${t%9}`,kt=t=>`var(--${Wr(t)})`;var Po=46;function No({from:t,to:e}){let n=e>t?-7:7;return s("path",{d:`M${t} 10H${e}l${n} -3v6L${e} 10`})}function Ao({call:t,playback:e,frame:n}){let{value:r,error:i}=et(t,()=>ht("tcd","--call",t,...e.run?["--run",e.run]:[]));if(!r)return s("p",{class:"soft",children:i??"Reading the events of this call \u2026"});let o=[...new Set(r.story.flatMap(u=>[u.sip_device,u.process]).filter(u=>u&&u!=="guest"))],a=u=>(o.indexOf(u)+.5)*Po,l=u=>a(u?.process),c=u=>Date.parse(u?.at??"")*1e3;return s("table",{class:"ladder",children:[s("thead",{children:s("tr",{children:[s("th",{class:"n",children:"Later by"}),s("th",{children:o.map(u=>s("span",{title:u??"",children:u},u))}),s("th",{})]})}),s("tbody",{children:r.story.map((u,h,p)=>{let f=l(p.findLast((m,b)=>b<h&&l(m)>0)??u),d=c(u)-c(p[h-1]??u);return s("tr",{class:u.kind==="fault"?"worst":"",children:[s("td",{class:"n",children:u.at&&s("button",{type:"button",title:"Wind to this step",onClick:()=>e.pauseAt(c(u)-n.wall_us+n.at_us+1e3),children:["+",O(d)]})}),s("td",{class:"rungs",style:{width:`${o.length*Po}px`},children:[u.sip_device&&s("svg",{"aria-label":u.sip_device,children:u.kind==="sip_sent"?s(No,{from:l(u),to:a(u.sip_device)}):s(No,{from:a(u.sip_device),to:l(u)})}),l(u)>0&&!u.sip_device&&s("svg",{"aria-label":u.process??"",children:[s("path",{d:`M${f} 10H${l(u)}`}),s("circle",{cx:l(u),cy:10,r:4})]})]}),s("td",{children:u.text})]},h)})})]})}var Ro={DigitsDialed:"Dialled",AgentPeripheralNumber:"Agent",CallDisposition:"Disposition",Duration:"Seconds",FailCause:"Cut by"},Eo={ok:"pass",truncated:"inconclusive",split:"inconclusive",unseen:"inconclusive",lost:"fail",duplicate:"fail",unexplained:"fail"};function Zl({of:t,round:e,explain:n}){let{value:r,error:i}=et(`${e}`,()=>ht("tcd","--tail","1","--check",...t));return r?s("details",{class:"ledger",children:[s("summary",{children:[Object.entries(Eo).map(([o,a])=>s("span",{class:`pill ${r.ledger[o]?a:"neutral"}`,children:[At(Number(r.ledger[o]))," ",o]},o)),r.ledger.inconclusive&&` Inconclusive: ${r.ledger.inconclusive}`]}),Object.keys(Eo).map(o=>s("p",{children:[s("b",{children:o}),": ",n(o,"class of the ledger")]},o))]}):s("p",{class:"soft",children:i??"Checking every call against its record \u2026"})}var Oo=(t,e,n)=>n(`${e}`,t);function Ql({rows:t,explain:e}){return s("table",{class:"rows",children:[s("thead",{children:s("tr",{children:[s("th",{title:e("DateTime","column"),children:"Written"}),Object.entries(Ro).map(([n,r])=>s("th",{title:`${n}, ${e(n,"column")}`,children:r},n))]})}),s("tbody",{children:t.toReversed().map(n=>s("tr",{class:n.FailCause?"worst":"","aria-current":`${n.RecoveryKey}`===tt.value.call,children:[s("td",{children:s("a",{href:W({...tt.value,call:`${n.RecoveryKey}`}),children:new Date(Number(n.WallUs)/1e3).toISOString().slice(11,23)})}),Object.keys(Ro).map(r=>s("td",{children:[n[r]??"\u2013"," ",s("span",{class:"soft",children:Oo(r,n[r],e)})]},r))]},n.RecoveryKey))})]})}function Jl({playback:t,frame:e,round:n,refresh:r}){let i=t.run?["--run",t.run]:[],o=new Date(e.wall_us/1e3).toISOString(),a=et("",()=>ht("explain")).value?.words,l=(f,d)=>a?.findLast(m=>m.word===f&&m.kind===d)?.text?.replace("of a record: ",""),{value:c,error:u}=et(o,()=>ht("tcd","--tail","100","--before",o,...i),200),h=tt.value.call??c?.rows.at(-1)?.RecoveryKey?.toString(),p=c?.rows.find(f=>`${f.RecoveryKey}`===h);return s("div",{class:"halves calls",children:[s("section",{children:[s("h2",{children:["Ledger ",s("small",{children:"every leg of the whole run against its record"})]}),s(Zl,{of:i,round:n,explain:l}),s("h2",{children:["Records ",s("small",{children:["the last 100 until ",o.slice(11,19)]}),!t.recorded&&s("button",{type:"button",onClick:r,children:"Refresh"})]}),c?.rows.length?s(Ql,{rows:c.rows,explain:l}):s("p",{class:"soft",children:u??(c&&"There is no record yet.")})]}),s("section",{children:[s("h2",{children:["One call ",s("small",{children:"click the time of a record for another"})]}),h&&s(Ao,{call:h,playback:t,frame:e}),p&&s("h2",{children:"Its record"}),s("table",{class:"record",children:s("tbody",{children:Object.entries(p??{}).map(([f,d])=>s("tr",{children:[s("td",{children:s("b",{children:f})}),s("td",{children:d??"\u2013"}),s("td",{class:"soft",children:Oo(f,d,l)??l(f,"column")})]},f))})})]})]})}function tu({playback:t}){let e=async()=>{let n=(await Be(t))?.run;n&&(location.hash=W({view:"calls",run:n}))};return s("section",{children:[s("p",{children:"The call records of a simulation are read from its saved run."}),s("p",{children:s("button",{type:"button",class:"primary",disabled:!t.drives,onClick:e,children:"Save the run, and show its calls"})})]})}function Fo({playback:t,frame:e}){let[n,r]=nt(0),i=t.playing.value||t.at.value===null&&!t.recorded;return ft(()=>t.simulated?s(tu,{playback:t}):s(Jl,{playback:t,frame:e,round:n,refresh:()=>r(n+1)}),[n,i||e.at_us])}var Ht=t=>t<65?-1:(t&31)-1,Xe=t=>t===33||t>=65&&t<97;var In=t=>t===45;function Do({site:t,frame:e}){let n={idle:0,talking:0,guests:new Map,groups:new Map},r=0;for(let i of t.phones){let o=n.groups.get(i.group)??[];n.groups.set(i.group,o);for(let a=r+i.count;r<a;r++){let l=e.phones.charCodeAt(r),c=Ht(l);In(l)||(c<0?n[Xe(l)?"talking":"idle"]++:o[c]=(o[c]??0)+1,c>=0&&c!==i.home&&n.guests.set(c,(n.guests.get(c)??0)+1))}}return n}var Lo=(t,e)=>t.replace(/\d+$/,n=>`${BigInt(n)+BigInt(e)}`.padStart(n.length,"0"));var Io=900,Yr=4,nu=6,jr=class{constructor(e,n){this.canvas=e;this.homes=n.phones.flatMap(r=>Array(r.count).fill(r.home)),this.moved=new Float64Array(this.homes.length).fill(-1/0),this.painted=new Uint16Array(this.homes.length)}phones="";homes;moved;painted;tiles=new Map;image=null;size=1;columns=1;animation=0;fit=()=>{let e=Math.max(this.homes.length,1),n=Math.max(1,Math.floor(this.canvas.clientWidth*devicePixelRatio)),r=Math.floor(this.canvas.clientHeight*devicePixelRatio);for(this.size=Math.min(n,Math.floor(44*devicePixelRatio));this.size>1&&Math.floor(n/this.size)*Math.floor(r/this.size)<e;)this.size--;this.columns=Math.floor(n/this.size),this.canvas.width=n,this.canvas.height=Math.max(r,Math.ceil(e/this.columns)*this.size),this.image=new ImageData(n,this.canvas.height),this.tiles.clear(),this.painted.fill(0),this.paint()};show(e){let n=performance.now(),r=matchMedia("(prefers-reduced-motion: reduce)").matches;for(let i=0;i<this.phones.length&&!r;i++)Ht(e.charCodeAt(i))!==Ht(this.phones.charCodeAt(i))&&(this.moved[i]=n);this.phones=e,this.paint()}indexAt(e,n){let[r,i]=[e,n].map(o=>Math.floor(o*devicePixelRatio/this.size));return r<this.columns?i*this.columns+r:1/0}tile(e,n,r){let{size:i}=this,o=new OffscreenCanvas(i,i).getContext("2d",{willReadFrequently:!0}),a=h=>getComputedStyle(this.canvas).getPropertyValue(`--${h}`),l=Ht(e),c=i-(i>3?Math.ceil(i/9):0),u=i>=nu;return In(e)?(o.strokeStyle=a("soft"),o.strokeRect(.5,.5,c-1,c-1),new Uint32Array(o.getImageData(0,0,i,i).data.buffer)):(o.fillStyle=o.strokeStyle=a(l<0?"fail":Wr(l)),o.lineWidth=c/4,l<0&&u&&!Xe(e)?o.stroke(new Path2D(`M1 1L${c-1} ${c-1}M1 ${c-1}L${c-1} 1`)):l<0&&u?o.fill(new Path2D(`M0 ${c}H${c}L${c/2} 0Z`)):o.roundRect(0,0,c,c,u?c/(n?2:7):0),o.fill(),o.fillStyle=a("flare"),o.globalAlpha=.8*r/Yr,o.fill(),o.globalAlpha=u?1:.4,o.fillStyle=a("card"),o.beginPath(),Xe(e)&&l>=0&&o.arc(c/2,c/2,u?c/5:c,0,7),o.fill(),new Uint32Array(o.getImageData(0,0,i,i).data.buffer))}paint=()=>{let{image:e,size:n,columns:r}=this;if(!e)return;let i=new Uint32Array(e.data.buffer),o=performance.now(),a=!1;for(let l=0;l<this.phones.length;l++){let c=this.phones.charCodeAt(l),u=Ht(c)!==this.homes[l],h=Ht(c)<0?0:Math.max(0,Math.ceil(Yr*(1-(o-(this.moved[l]??0))/Io))),p=c|+u<<7|h<<8;if(a||=h>0,this.painted[l]===p)continue;this.painted[l]=p;let f=this.tiles.get(p)??this.tile(c,u,h);this.tiles.set(p,f);let d=(Math.floor(l/r)*e.width+l%r)*n;for(let m=0;m<n;m++)i.set(f.subarray(m*n,(m+1)*n),d+m*e.width)}this.canvas.getContext("2d")?.putImageData(e,0,0),clearTimeout(this.animation),a&&(this.animation=setTimeout(this.paint,Io/Yr/2))}};function ru({site:t,frame:e},n){let r=e.phones.charCodeAt(n),i=n;for(let o of t.phones){if(i<o.count){let a=t.processes[Ht(r)]?.name??(In(r)?"not registered":"no server");return`${o.sip?"SIP phone":"Phone"} ${Lo(o.number,i)}: ${a}${Xe(r)?", in a call":""}`}i-=o.count}return""}function Un(t){let{site:e,frame:n}=t,r=me(null),i=me();de(()=>{let l=r.current;i.current=new jr(l,e);let{fit:c}=i.current,u=new ResizeObserver(c),h=matchMedia("(prefers-color-scheme: dark)");return u.observe(l),h.addEventListener("change",c),()=>{u.disconnect(),h.removeEventListener("change",c)}},[e]),de(()=>i.current?.show(n.phones),[e,n.phones]);let o=n.phones.split("-").length-1,a=n.processes.reduce((l,c)=>l-(c.serves?c.phones:0),n.phones.length-o);return s("div",{class:"carpet",children:[s("p",{class:"shares",children:[n.processes.map((l,c)=>l.serves&&l.phones>0&&s("span",{children:[s("i",{style:{background:kt(c)}}),s("b",{children:At(l.phones)})," on ",l.name]},l.name)),a>0&&s("span",{children:[s("i",{class:"lost"}),s("b",{children:At(a)})," without a server"]}),o>0&&s("span",{children:[pt(o,"SIP phone")," not registered"]})]}),s("div",{children:s("canvas",{ref:r,role:"img","aria-label":`${pt(n.phones.length,"phone")}, one cell each`,onPointerMove:l=>{l.currentTarget.title=ru(t,i.current?.indexAt(l.offsetX,l.offsetY)??1/0)}})}),s("p",{class:"key",children:[s("span",{children:"\u25A0 at home"}),s("span",{children:"\u25CF on a backup"}),s("span",{children:[s("i",{class:"in-call"})," in a call"]}),s("span",{children:"\u2715 no server"}),s("span",{children:"\u25B2 no server, call goes on"}),e.phones.some(l=>l.sip)&&s("span",{children:"\u25A1 SIP, not registered"})]})]})}var Uo=15e5;function Ho(t,e,n,r){let i=(l,c)=>c.some(u=>l.includes(u)),[o,a]=t.sides;return t.kind==="unplug"?i(o,n)||i(o,r):!t.detail.startsWith("partition")||t.detail.includes("private")!==(e.kind==="private")?!1:i(o,n)&&i(a,r)||!t.detail.includes("one-way")&&i(a,n)&&i(o,r)}function iu({wire:t,frame:e,census:n}){let r=e.processes.findIndex(m=>m.name===t.to),i=e.processes[r],o=e.processes.find(m=>t.from.includes(m.name)),a=e.faults.some(m=>Ho(m,t,t.from,[t.to])),l=e.faults.some(m=>Ho(m,t,[t.to],t.from));if(!i||t.kind==="far"&&!a&&!l)return null;if(a||l)return s("g",{class:`cut ${a&&l?"":"one-way"}`,children:[s("title",{children:a&&l?"cut":`cut one way: ${a?t.to:t.box} hears nothing`}),s("path",{d:t.path,pathLength:100,"stroke-dasharray":`${a?0:50} ${a&&l?100:50} ${l?0:50} 100`}),s("path",{class:"trace",d:t.path}),s("path",{class:"cross",d:"M-4-4l8 8m0-8l-8 8",style:{offsetPath:`path("${t.path}")`}})]});let c=dt(i.standing)||dt(o?.standing??""),u=t.kind==="home"||t.kind==="backup",h=t.kind==="cti"?i:t.kind==="controller"?o:void 0,p=m=>n.groups.get(m)?.[r]!==void 0,f=!c&&(u?t.groups.some(p):h?.standing==="active"),d=t.groups.some(m=>e.at_us-(i.registered_us[m]??-1/0)<Uo);return s("g",{class:`link ${t.kind} ${f?"used":c?"dead":""}`,style:{color:u?kt(r):void 0},children:[s("path",{d:t.path}),f&&(d||e.at_us-Math.min(i.call_us,(h??i).call_us)<Uo)&&s("path",{class:d?"registrations":"calls",d:t.path,"stroke-dashoffset":-(e.at_us/25e3%16)})]})}var ou={"Unified CM":"Call servers",PG:"Peripheral Gateway"};function su({box:t,frame:e,chosen:n,choose:r}){let i=e.processes.findIndex(c=>c.name===t.name),o=e.processes[i];if(!o)return null;let a=o.standing==="impaired"?o.why:o.standing==="leader"?`leader, term ${o.raft?.term}`:o.standing,l=t.height<50;return s("g",{class:`server ${Ut(o.standing)}`,role:"button",tabindex:0,"aria-pressed":n===o.name,"aria-label":`${o.name}: ${a}`,onClick:()=>r(o.name),onKeyDown:c=>c.key==="Enter"&&r(o.name),children:[s("rect",{x:t.x,y:-t.height/2,width:t.width,height:t.height,rx:9}),o.raft&&s("path",{d:`M${t.x+10} ${-t.height/2}h${t.width-20}`,stroke:kt(i)}),s("text",{class:"name",x:t.x+t.width/2,y:l?-1:-9,children:o.name}),s("text",{class:"state",x:t.x+t.width/2,y:l?13:8,children:[dt(o.standing)&&"\u2715 ",a]}),!l&&s("text",{x:t.x+t.width/2,y:23,children:o.serves&&o.phones>0?pt(o.phones,"phone"):t.note})]})}function au({box:t}){return s("g",{class:"group",children:[s("rect",{x:t.x,y:-24,width:t.width,height:48,rx:24}),s("text",{class:"state",x:t.x+t.width/2,y:-2,children:t.note}),s("text",{x:t.x+t.width/2,y:13,children:["\u201C",t.name,"\u201D"]})]})}function qo(t){let{width:e,height:n,boxes:r,wires:i}=t.site.wiring;return s("svg",{class:"diagram",viewBox:`0 0 ${e} ${n}`,style:{minHeight:`${n*.55}px`},"aria-label":"The cluster",children:[i.map(o=>s(iu,{...t,wire:o},o.path)),r.map(o=>s("g",{transform:`translate(0 ${o.y})`,children:[o.head&&s("text",{x:o.x+o.width/2,y:18-o.y,children:ou[o.head]??o.head}),o.group?s(au,{box:o}):s(su,{...t,box:o})]},`${o.x} ${o.y}`))]})}var lu=2e3,Hn=class{constructor(e,n,r){this.take=e;this.trouble=n;this.refusal=r}source=null;painting=0;heard=performance.now();close(){this.source?.close(),this.source=null}check(){let e=performance.now()-this.heard>lu;(document.hidden||e)&&(this.close(),this.heard=performance.now()),!(document.hidden||this.source)&&(e&&!this.refusal.peek()&&(this.trouble.value=Fn()),this.open())}open(){let e=new EventSource(ve("frames"));this.source=e,e.onerror=async()=>{let n=e.readyState===EventSource.CLOSED,r=n?await So(e.url):"";n&&!r||(this.refusal.value=r,n||(this.trouble.value=Fn()))},e.onmessage=n=>{this.heard=performance.now(),this.trouble.value="",this.refusal.value="",cancelAnimationFrame(this.painting),this.painting=requestAnimationFrame(()=>this.take(JSON.parse(n.data)))}}};var U=1e6,uu=40,cu=500,zo=7.5*U,Br=class{constructor(e){this.run=e;this.recorded=e!==void 0||J,this.simulated=!this.recorded&&!!q.peek()?.simulated,this.stream=this.recorded?null:new Hn(n=>this.take(n),this.trouble,this.refusal),this.tick()}site=$(null);timeline=$({moments:[],faults:[]});trouble=$("");refusal=$("");head=$(null);at=$(null);playing=$(!1);speed=$(1);span=$(0);messages=$([]);messagesSpan=0;changes=$(0);left=$(0);wound=$(null);arrived=$(!1);frame=Nt(()=>!this.arrived.value&&(J||this.site.value?.lesson)?null:this.at.value!==null&&this.wound.value||this.head.value);window=Nt(()=>{let{begin_us:e=0,end_us:n=0}=this.head.value??{},r=this.span.value;if(r===0)return[e,Math.max(n,e+U)];let i=this.at.value===null?Math.max(e,n-r):this.left.value;return[i,i+r]});traced=Nt(()=>!!this.head.value?.raft.nodes.some(e=>e.timer_from_us));fault=Nt(()=>this.timeline.value.faults.find(e=>e.from_us>=(this.site.value?.rehearsed_us??0)));simulated;recorded;asked=new Map;timer=setInterval(()=>this.tick(),uu);stream;ticked=performance.now();orders=Promise.resolve();running=!1;owed=0;opened=!1;close(){clearInterval(this.timer),this.stream?.close()}get now(){return this.at.peek()??this.head.peek()?.at_us??0}get present(){return this.simulated?this.frame.value:this.head.value}get drives(){return this.simulated&&!q.peek()?.cannot_break}get slow(){return(this.site.peek()?.election_timeout_us??zo)/zo}seek(e){let n=this.head.peek();if(!n)return;let r=Math.round(Math.min(Math.max(e,n.begin_us),n.read_us)),[i,o]=this.window.peek();xt(()=>{this.at.peek()===null&&(this.wound.value=n),this.left.value=r<i||r>o?r-this.span.peek()/10:i,this.at.value=r}),this.fetchMoment()}pauseAt=e=>{this.playing.value=!1,this.seek(e)};toggle(){if(this.simulated){this.playing.value=!this.playing.peek();return}let e=this.at.peek()===null;this.playing.value=e?this.recorded:!this.playing.peek(),this.seek(e&&this.recorded?0:this.now)}follow(){xt(()=>{this.at.value=null,this.playing.value=!1,!this.simulated&&!this.site.peek()?.lesson&&(this.speed.value=1),this.span.peek()<60*U&&(this.span.value=0)})}zoom(e){xt(()=>{this.span.value=e,this.left.value=this.now-e/10})}replay(e){let n=["crash","stop","service_crash","service_stop"].includes(e.kind),r=this.site.peek()?.profile==="lab",[i,o]=r?n?[1,.05]:[10,1]:n?[60,1]:[300,10];this.seek(e.from_us-o*U),this.zoom(i*U),this.speed.value=o,this.playing.value=!0}stepTo(e,n=!0){return this.playing.value=!1,this.inOrder(async()=>{let r=n?{after_us:this.now}:{before_us:this.now},{at_us:i}=await j("stop",{run:this.run,kind:e,...r});if(st.value=null,i!==null)return this.seek(i);let o=`There is no ${n?"later":"earlier"} ${e}.`;if(n&&this.drives){let a=this.head.peek()?.at_us??0,{found:l,frame:c}=await this.send("run",{to:e});if(l)return;o=`There was no ${e} in ${O(c.at_us-a)}. Break something, or step again.`}st.value={text:o,tone:"neutral"}})}inOrder(e){let n=this.orders.then(e).catch(r=>{this.playing.value=!1,st.value={text:It(r),tone:"fail"}});return this.orders=n,n}async send(e,n){let r=await Hr(`sim/${e}`,n);return xt(()=>{e==="act"&&this.changes.value++,e!=="save"&&(this.at.value=null),this.take(r.frame)}),this.fetchMoment(),r}runOn(e,n){if(this.owed=Math.min(this.owed+n,this.speed.peek()*U),this.running||this.owed<1)return;let r=e.at_us+Math.floor(this.owed);this.owed=0,this.running=!0,this.inOrder(async()=>this.playing.peek()&&this.send("run",{until_us:r})).finally(()=>{this.running=!1})}take(e){let n=this.head.peek();if(n&&e.begin_us!==n.begin_us)return location.reload();(e.revision??0)<(n?.revision??0)||xt(()=>{n&&e.starts!==n.starts?this.beginAgain():n&&e.at_us<n.at_us&&this.simulated&&this.changes.value++,(this.at.peek()??0)>e.read_us&&(this.at.value=null),this.head.value=e})}beginAgain(){this.site.value=null,this.timeline.value={moments:[],faults:[]},this.messages.value=[],this.at.value=null,this.playing.value=!1,this.opened=!1,this.arrived.value=!1,this.changes.value++}open(e,n){let r=e.lesson?.steps.find(o=>o.at_us>=n.begin_us)?.at_us,i=this.timeline.peek().faults.find(o=>o.from_us>n.begin_us)?.from_us;if(this.opened=!0,r===void 0&&!this.simulated&&!J){this.arrived.value=!0;return}this.speed.value=this.traced.peek()?this.slow:1,r!==void 0?this.pauseAt(r):i!==void 0?this.pauseAt(i-this.speed.peek()*U):J?this.pauseAt(n.begin_us):this.arrived.value=!0}async keep(e,n,r,i,o){let a=this.asked.get(e);if(a&&(a.key===n||performance.now()<a.notBefore))return;this.asked.set(e,{key:n,notBefore:1/0});let l=this.changes.peek();try{let c=await i();l===this.changes.peek()&&o(c),this.trouble.value="",this.asked.set(e,{key:n,notBefore:performance.now()+r})}catch(c){this.trouble.value=It(c),this.asked.set(e,{key:Symbol(),notBefore:performance.now()+cu})}}fetchMoment(){let{run:e,now:n,messagesSpan:r}=this,i=this.changes.peek();if(this.at.peek()!==null&&this.keep("wound",`${i} ${n}`,0,()=>j("frame",{run:e,at_us:n}),l=>xt(()=>{this.wound.value=l,this.arrived.value=this.opened})),r===0)return;let o=Math.max(0,(Math.floor(n/r)-1)*r),a=o+3*r;this.keep("messages",`${i} ${o} ${Math.min(a+U,this.head.peek()?.at_us??0)}`,0,()=>j("messages",{run:e,from_us:o,until_us:a}),({messages:l})=>{this.messages.value=l})}fetchTimeline(e){let[n,r]=this.window.peek(),i=this.at.peek()!==null&&this.span.peek()>0,o={from_us:Math.max(0,Math.round(n)),until_us:i?Math.round(r):void 0};this.keep("course",`${this.changes.peek()} ${e.course} ${this.span.peek()} ${o.until_us}`,150,()=>j("course",{run:this.run,...o}),a=>{let l=this.site.peek();this.timeline.value=a,l&&!this.opened&&e.read_us===e.end_us?this.open(l,e):this.opened||queueMicrotask(()=>this.asked.delete("course"))})}play(e,n){let{now:r}=this,i=this.site.peek()?.lesson?.steps.find(o=>o.at_us>r&&o.at_us<=r+n);i?this.pauseAt(i.at_us):r+n<e.end_us?this.seek(r+n):this.drives?this.runOn(e,r+n-e.end_us):this.follow()}tick(){let e=performance.now(),{run:n}=this,r=this.head.peek(),i=(e-this.ticked)*1e3;this.ticked=e,this.keep("site",this.changes.peek(),0,()=>j("site",{run:n}),o=>{this.site.value=o}),this.stream?.check(),(!r||this.recorded&&r.read_us<r.end_us)&&this.keep("head",e,100,()=>j("frame",{run:n}),o=>this.take(o)),r&&(this.playing.peek()&&this.play(r,i*this.speed.peek()),this.fetchMoment(),this.fetchTimeline(r))}};function qn(t,e=!0){let n=ft(()=>e?new Br(t):null,[t,e]);return ot(()=>()=>n?.close(),[n]),n}var fu={plain:"\xB7",fault:"\u2715",bad:"\u25BC",good:"\u2713"};function xe({items:t,frame:e,seek:n,precise:r}){let i=o=>r?wt(e,o,3).slice(3):wt(e,o);return s("div",{class:"news",children:s("ol",{children:t.map((o,a)=>{let l=t.findLast((u,h)=>h<a&&u.tone==="fault"),c=l&&o.tone!=="fault"?o.at_us-l.at_us:1/0;return s("li",{class:o.tone,children:s("button",{type:"button",onClick:()=>n(o.last_us),children:[s("time",{children:c<120*U?`+${O(c)}`:i(o.at_us)}),s("i",{children:fu[o.tone]}),s("span",{children:[o.text,o.last_us-o.at_us>U&&s("small",{children:[" within ",O(o.last_us-o.at_us)]})]})]})},a)})})})}function hu(t){return t.kind==="controller"?"A side of the central controller. It picks an agent for each caller, and keeps the call records.":t.kind==="pg"?`A side of a Peripheral Gateway. While active, it links the controller to agents' phones, through the CTI Manager of ${t.wired_to}.`:t.publisher?"The publisher of Unified CM. It alone takes changes of the configuration.":"A subscriber of Unified CM. Phones register with it, and it sets up their calls."}function Vr(t,e){let n=e?.processes.find(o=>o.name===t.name);if(!e||!n||dt(n.standing)||n.standing==="absent")return!1;let r=t.kind==="node"&&["no CallManager","no CTI Manager"].includes(n.why),i=e.faults.some(o=>["remove","replace","unplug"].includes(o.kind)&&o.sides[0].includes(n.name));return!r&&!i&&`${n.name} is running`}function pu({name:t}){let{value:e,error:n}=et("",()=>ht("impact","--last")),r=e?.losses.find(i=>i.loss===t)?.summary;return n?s("p",{class:"soft",children:["Run ",s("code",{children:"rehome impact"})," to see here what its loss would do."]}):s("p",{children:[r," ",r&&s("small",{class:"soft",children:["(computed for a ",e.how==="power"?"power cut":"crash",", with ",e.profile," timers",e.other_build&&", by another build of rehome",")"]})]})}function du({name:t,site:e}){let n=_e(t);if(!n)return null;let r=e.processes.filter(i=>i.name!==t&&_e(i.name)===n).map(i=>i.name);return s("p",{class:"soft",children:[r.length>0&&`Its machine also runs ${r.join(", ")}. `,"When the machine is off, ",s("code",{children:n})," switches it on."]})}function Xr({playback:t,member:e,others:n,before:r}){let[i,o]=nt("rest"),a=n.find(c=>c.kind===e.kind&&c.pair===e.pair&&c.kind!=="node"),l=(c,...u)=>["partition",`${e.name} / ${c}`,...u,"--no-wait"];return q.value?.cuts?s("div",{class:"actions",children:[s("select",{"aria-label":"The other side of the cut",value:i,onChange:c=>o(c.currentTarget.value),children:[s("option",{value:"rest",children:"from all"}),n.map(c=>s("option",{value:c.name,children:["from ",c.name]},c.name))]}),s(V,{playback:t,label:"Cut",words:l(i),before:r}),s(V,{playback:t,label:"Cut outgoing",words:l(i,"--one-way"),before:r}),a&&s(V,{playback:t,label:"Cut private",words:l(a.name,"--net","private"),before:r})]}):s("p",{class:"soft",children:["Cuts need ",s("code",{children:"rehome up --backend netns"}),"."]})}function Wo({site:t,frame:e,name:n,playback:r,close:i}){let o=t.processes.find(h=>h.name===n),a=e.processes.find(h=>h.name===n);if(!o||!a)return null;let l=r.present?.processes.find(h=>h.name===n)?.standing==="down"&&`${n} is down`,c=i,u=(h,...p)=>s(V,{playback:r,label:h,words:["kill",n,...p,"--no-wait"],lacks:l,before:c});return s("section",{class:"panel",children:[s("h2",{children:[n," ",s("span",{class:`pill ${Ut(a.standing)}`,children:a.standing}),s("button",{type:"button","aria-label":"Close",onClick:i,children:"\u2715"})]}),s("p",{class:"soft",children:["since ",wt(e,a.since_us),a.why&&`: ${a.why}`]}),s("div",{class:"actions",children:[u("Kill","--how","crash"),u("Hang","--how","hang"),u("Stop","--how","stop"),q.value?.power&&s(V,{playback:r,label:"Power off",words:["kill",n,"--how","power","--no-wait"],lacks:l,before:()=>{On.value=n,c()}}),s(V,{playback:r,label:"Start",words:["start",n,"--no-wait"],lacks:Vr(o,r.present),before:c}),o.callmanager&&u("Kill CallManager","--service","callmanager"),o.ctimanager&&u("Kill CTI Manager","--service","ctimanager")]}),B()?s("p",{class:"soft",children:["Nothing can be broken here: ",B(),"."]}):s(Xr,{playback:r,member:o,others:t.processes.filter(h=>h!==o&&h.kind!=="recorder"),before:c},n),s("p",{children:hu(o)}),!r.recorded&&!r.simulated&&s(du,{name:n,site:t}),!r.recorded&&!r.simulated&&s(pu,{name:n})]})}var Kt=$("");function mu(t,e,n){let r=t.faults.at(-1),i=t.processes.find(a=>dt(a.standing)||a.standing==="impaired"),o=t.faults.length>1?`, after ${pt(t.faults.length-1,"other fault")}`:"";return r?["fail",r.text,`${O(t.at_us-r.from_us)} ${n?"ago":"before this moment"}${o}`]:i?["inconclusive",i.why?`${i.name}: ${i.why}`:`${i.name} is ${i.standing}`]:e.idle+e.talking>0?["inconclusive","Phones are looking for a server"]:["pass","All servers are up"]}function gu({site:t},e){let n=[...e.guests].map(([r,i])=>`${t.processes[r]?.name} has taken over ${pt(i,"phone")}.`);return e.idle>0&&n.push(`${pt(e.idle,"phone")} cannot call.`),e.talking>0&&n.push(`${pt(e.talking,"phone")} can only finish the current call.`),n.join(" ")||"Every phone is with its home server."}function Yo({title:t,holder:e,frame:n,without:r}){return s("div",{class:`card ${e?"":"fail"}`,children:[s("span",{children:t}),s("b",{children:[e?.name??"none"," ",e&&s("small",{children:["for ",O(n.at_us-e.since_us)]})]}),s("span",{children:e?.why??r})]})}function _u({playback:t}){let e=t.head.value?.faults.filter(r=>r.kind==="power").flatMap(r=>r.sides[0])??[],n=new Set(e.flatMap(r=>_e(r)??[]));return t.recorded||n.size===0?null:s("p",{children:["To restore the power, run ",s("code",{children:[...n].join("; ")})]})}function vu({site:t,frame:e,playback:n,all:r}){let[i,o,a]=mu(e,r,n.at.value===null&&!n.recorded),l=[...new Set(t.processes.filter(h=>h.kind==="pg").map(h=>h.pair))],c=h=>e.processes.filter(h).sort((p,f)=>f.since_us-p.since_us)[0],u=c(h=>h.raft?.state==="leader"&&!dt(h.standing));return s("div",{class:"summary",children:[s("div",{class:`headline ${i}`,children:[s("div",{children:[s("h1",{children:[o," ",s("small",{children:a})]}),s("p",{children:gu({site:t,frame:e},r)}),s(_u,{playback:n})]}),!!n.present?.faults.length&&!B()&&s(V,{playback:n,label:"Heal",words:["heal","--no-wait"]})]}),l.map(h=>s(Yo,{title:`Active PG side${l.length>1?`, ${h}`:""}`,frame:e,without:"no caller reaches an agent",holder:c((p,f)=>p.standing==="active"&&t.processes[f]?.pair===h)},h)),s(Yo,{title:"Raft leader",frame:e,holder:u,without:"no phone can register"}),t.agents>0&&s("div",{class:"card narrow",children:[s("span",{children:"Agents"}),s("b",{children:At(e.agents)}),s("span",{children:["of ",At(t.agents)," logged in"]})]})]})}function jo({playback:t,...e}){let n=Do(e),r=i=>{Kt.value=Kt.value===i?"":i};return s("div",{class:"cluster",children:[s(vu,{...e,playback:t,all:n}),s("section",{children:[s("h2",{children:["Servers ",s("small",{children:["click one ",B()?"to learn more":"to break it"]})]}),s(qo,{...e,census:n,chosen:Kt.value,choose:r}),s("p",{class:"key",children:[s("span",{children:"\u2022 \u2022 calls"}),s("span",{children:"\u25AC \u25AC registrations"}),s("span",{children:"- - backup"}),s("span",{children:"\u2715 cut"})]})]}),s("section",{children:[s("h2",{children:["Phones ",s("small",{children:"one cell each"})]}),s(Un,{...e})]}),Kt.value?s(Wo,{...e,name:Kt.value,playback:t,close:()=>r("")}):s("section",{children:[s("h2",{children:"What happened"}),s(xe,{items:e.frame.news,frame:e.frame,seek:t.pauseAt})]})]})}function Ge(t,e){return t==null||e==null?NaN:t<e?-1:t>e?1:t>=e?0:NaN}function yu(t,e){return t==null||e==null?NaN:e<t?-1:e>t?1:e>=t?0:NaN}function Yn(t){let e,n,r;t.length!==2?(e=Ge,n=(l,c)=>Ge(t(l),c),r=(l,c)=>t(l)-c):(e=t===Ge||t===yu?t:bu,n=t,r=t);function i(l,c,u=0,h=l.length){if(u<h){if(e(c,c)!==0)return h;do{let p=u+h>>>1;n(l[p],c)<0?u=p+1:h=p}while(u<h)}return u}function o(l,c,u=0,h=l.length){if(u<h){if(e(c,c)!==0)return h;do{let p=u+h>>>1;n(l[p],c)<=0?u=p+1:h=p}while(u<h)}return u}function a(l,c,u=0,h=l.length){let p=i(l,c,u,h-1);return p>u&&r(l[p-1],c)>-r(l[p],c)?p-1:p}return{left:i,center:a,right:o}}function bu(){return 0}function xu(t){return t===null?NaN:+t}var Bo=Yn(Ge),Vo=Bo.right,Wd=Bo.left,Yd=Yn(xu).center;var jd=Xo(Go),Bd=Xo(wu);function Xo(t){return function(e,n,r=n){if(!((n=+n)>=0))throw new RangeError("invalid rx");if(!((r=+r)>=0))throw new RangeError("invalid ry");let{data:i,width:o,height:a}=e;if(!((o=Math.floor(o))>=0))throw new RangeError("invalid width");if(!((a=Math.floor(a!==void 0?a:i.length/o))>=0))throw new RangeError("invalid height");if(!o||!a||!n&&!r)return e;let l=n&&t(n),c=r&&t(r),u=i.slice();return l&&c?(we(l,u,i,o,a),we(l,i,u,o,a),we(l,u,i,o,a),ke(c,i,u,o,a),ke(c,u,i,o,a),ke(c,i,u,o,a)):l?(we(l,i,u,o,a),we(l,u,i,o,a),we(l,i,u,o,a)):c&&(ke(c,i,u,o,a),ke(c,u,i,o,a),ke(c,i,u,o,a)),e}}function we(t,e,n,r,i){for(let o=0,a=r*i;o<a;)t(e,n,o,o+=r,1)}function ke(t,e,n,r,i){for(let o=0,a=r*i;o<r;++o)t(e,n,o,o+a,r)}function wu(t){let e=Go(t);return(n,r,i,o,a)=>{i<<=2,o<<=2,a<<=2,e(n,r,i+0,o+0,a),e(n,r,i+1,o+1,a),e(n,r,i+2,o+2,a),e(n,r,i+3,o+3,a)}}function Go(t){let e=Math.floor(t);if(e===t)return ku(t);let n=t-e,r=2*t+1;return(i,o,a,l,c)=>{if(!((l-=c)>=a))return;let u=e*o[a],h=c*e,p=h+c;for(let f=a,d=a+h;f<d;f+=c)u+=o[Math.min(l,f)];for(let f=a,d=l;f<=d;f+=c)u+=o[Math.min(l,f+h)],i[f]=(u+n*(o[Math.max(a,f-p)]+o[Math.min(l,f+p)]))/r,u-=o[Math.max(a,f-h)]}}function ku(t){let e=2*t+1;return(n,r,i,o,a)=>{if(!((o-=a)>=i))return;let l=t*r[i],c=a*t;for(let u=i,h=i+c;u<h;u+=a)l+=r[Math.min(o,u)];for(let u=i,h=o;u<=h;u+=a)l+=r[Math.min(o,u+c)],n[u]=l/e,l-=r[Math.max(i,u-c)]}}var Mu=Array.prototype,Vd=Mu.slice;var Tu=Math.sqrt(50),Su=Math.sqrt(10),$u=Math.sqrt(2);function zn(t,e,n){let r=(e-t)/Math.max(0,n),i=Math.floor(Math.log10(r)),o=r/Math.pow(10,i),a=o>=Tu?10:o>=Su?5:o>=$u?2:1,l,c,u;return i<0?(u=Math.pow(10,-i)/a,l=Math.round(t*u),c=Math.round(e*u),l/u<t&&++l,c/u>e&&--c,u=-u):(u=Math.pow(10,i)*a,l=Math.round(t/u),c=Math.round(e/u),l*u<t&&++l,c*u>e&&--c),c<l&&.5<=n&&n<2?zn(t,e,n*2):[l,c,u]}function Ko(t,e,n){if(e=+e,t=+t,n=+n,!(n>0))return[];if(t===e)return[t];let r=e<t,[i,o,a]=r?zn(e,t,n):zn(t,e,n);if(!(o>=i))return[];let l=o-i+1,c=new Array(l);if(r)if(a<0)for(let u=0;u<l;++u)c[u]=(o-u)/-a;else for(let u=0;u<l;++u)c[u]=(o-u)*a;else if(a<0)for(let u=0;u<l;++u)c[u]=(i+u)/-a;else for(let u=0;u<l;++u)c[u]=(i+u)*a;return c}function Wn(t,e,n){return e=+e,t=+t,n=+n,zn(t,e,n)[2]}function Ke(t,e,n){e=+e,t=+t,n=+n;let r=e<t,i=r?Wn(e,t,n):Wn(t,e,n);return(r?-1:1)*(i<0?1/-i:i)}var Xd=Cu(Math.random);function Cu(t){return function(n,r=0,i=n.length){let o=i-(r=+r);for(;o;){let a=t()*o--|0,l=n[o+r];n[o+r]=n[a+r],n[a+r]=l}return n}}function $e(t,e,n){t.prototype=e.prototype=n,n.constructor=t}function Je(t,e){var n=Object.create(t.prototype);for(var r in e)n[r]=e[r];return n}function qt(){}var te=.7,Se=1/te,Me="\\s*([+-]?\\d+)\\s*",Ze="\\s*([+-]?(?:\\d*\\.)?\\d+(?:[eE][+-]?\\d+)?)\\s*",Mt="\\s*([+-]?(?:\\d*\\.)?\\d+(?:[eE][+-]?\\d+)?)%\\s*",Pu=/^#([0-9a-f]{3,8})$/,Nu=new RegExp(`^rgb\\(${Me},${Me},${Me}\\)$`),Au=new RegExp(`^rgb\\(${Mt},${Mt},${Mt}\\)$`),Ru=new RegExp(`^rgba\\(${Me},${Me},${Me},${Ze}\\)$`),Eu=new RegExp(`^rgba\\(${Mt},${Mt},${Mt},${Ze}\\)$`),Ou=new RegExp(`^hsl\\(${Ze},${Mt},${Mt}\\)$`),Fu=new RegExp(`^hsla\\(${Ze},${Mt},${Mt},${Ze}\\)$`),Zo={aliceblue:15792383,antiquewhite:16444375,aqua:65535,aquamarine:8388564,azure:15794175,beige:16119260,bisque:16770244,black:0,blanchedalmond:16772045,blue:255,blueviolet:9055202,brown:10824234,burlywood:14596231,cadetblue:6266528,chartreuse:8388352,chocolate:13789470,coral:16744272,cornflowerblue:6591981,cornsilk:16775388,crimson:14423100,cyan:65535,darkblue:139,darkcyan:35723,darkgoldenrod:12092939,darkgray:11119017,darkgreen:25600,darkgrey:11119017,darkkhaki:12433259,darkmagenta:9109643,darkolivegreen:5597999,darkorange:16747520,darkorchid:10040012,darkred:9109504,darksalmon:15308410,darkseagreen:9419919,darkslateblue:4734347,darkslategray:3100495,darkslategrey:3100495,darkturquoise:52945,darkviolet:9699539,deeppink:16716947,deepskyblue:49151,dimgray:6908265,dimgrey:6908265,dodgerblue:2003199,firebrick:11674146,floralwhite:16775920,forestgreen:2263842,fuchsia:16711935,gainsboro:14474460,ghostwhite:16316671,gold:16766720,goldenrod:14329120,gray:8421504,green:32768,greenyellow:11403055,grey:8421504,honeydew:15794160,hotpink:16738740,indianred:13458524,indigo:4915330,ivory:16777200,khaki:15787660,lavender:15132410,lavenderblush:16773365,lawngreen:8190976,lemonchiffon:16775885,lightblue:11393254,lightcoral:15761536,lightcyan:14745599,lightgoldenrodyellow:16448210,lightgray:13882323,lightgreen:9498256,lightgrey:13882323,lightpink:16758465,lightsalmon:16752762,lightseagreen:2142890,lightskyblue:8900346,lightslategray:7833753,lightslategrey:7833753,lightsteelblue:11584734,lightyellow:16777184,lime:65280,limegreen:3329330,linen:16445670,magenta:16711935,maroon:8388608,mediumaquamarine:6737322,mediumblue:205,mediumorchid:12211667,mediumpurple:9662683,mediumseagreen:3978097,mediumslateblue:8087790,mediumspringgreen:64154,mediumturquoise:4772300,mediumvioletred:13047173,midnightblue:1644912,mintcream:16121850,mistyrose:16770273,moccasin:16770229,navajowhite:16768685,navy:128,oldlace:16643558,olive:8421376,olivedrab:7048739,orange:16753920,orangered:16729344,orchid:14315734,palegoldenrod:15657130,palegreen:10025880,paleturquoise:11529966,palevioletred:14381203,papayawhip:16773077,peachpuff:16767673,peru:13468991,pink:16761035,plum:14524637,powderblue:11591910,purple:8388736,rebeccapurple:6697881,red:16711680,rosybrown:12357519,royalblue:4286945,saddlebrown:9127187,salmon:16416882,sandybrown:16032864,seagreen:3050327,seashell:16774638,sienna:10506797,silver:12632256,skyblue:8900331,slateblue:6970061,slategray:7372944,slategrey:7372944,snow:16775930,springgreen:65407,steelblue:4620980,tan:13808780,teal:32896,thistle:14204888,tomato:16737095,turquoise:4251856,violet:15631086,wheat:16113331,white:16777215,whitesmoke:16119285,yellow:16776960,yellowgreen:10145074};$e(qt,Ce,{copy(t){return Object.assign(new this.constructor,this,t)},displayable(){return this.rgb().displayable()},hex:Qo,formatHex:Qo,formatHex8:Du,formatHsl:Lu,formatRgb:Jo,toString:Jo});function Qo(){return this.rgb().formatHex()}function Du(){return this.rgb().formatHex8()}function Lu(){return ls(this).formatHsl()}function Jo(){return this.rgb().formatRgb()}function Ce(t){var e,n;return t=(t+"").trim().toLowerCase(),(e=Pu.exec(t))?(n=e[1].length,e=parseInt(e[1],16),n===6?ts(e):n===3?new X(e>>8&15|e>>4&240,e>>4&15|e&240,(e&15)<<4|e&15,1):n===8?jn(e>>24&255,e>>16&255,e>>8&255,(e&255)/255):n===4?jn(e>>12&15|e>>8&240,e>>8&15|e>>4&240,e>>4&15|e&240,((e&15)<<4|e&15)/255):null):(e=Nu.exec(t))?new X(e[1],e[2],e[3],1):(e=Au.exec(t))?new X(e[1]*255/100,e[2]*255/100,e[3]*255/100,1):(e=Ru.exec(t))?jn(e[1],e[2],e[3],e[4]):(e=Eu.exec(t))?jn(e[1]*255/100,e[2]*255/100,e[3]*255/100,e[4]):(e=Ou.exec(t))?rs(e[1],e[2]/100,e[3]/100,1):(e=Fu.exec(t))?rs(e[1],e[2]/100,e[3]/100,e[4]):Zo.hasOwnProperty(t)?ts(Zo[t]):t==="transparent"?new X(NaN,NaN,NaN,0):null}function ts(t){return new X(t>>16&255,t>>8&255,t&255,1)}function jn(t,e,n,r){return r<=0&&(t=e=n=NaN),new X(t,e,n,r)}function ti(t){return t instanceof qt||(t=Ce(t)),t?(t=t.rgb(),new X(t.r,t.g,t.b,t.opacity)):new X}function tn(t,e,n,r){return arguments.length===1?ti(t):new X(t,e,n,r??1)}function X(t,e,n,r){this.r=+t,this.g=+e,this.b=+n,this.opacity=+r}$e(X,tn,Je(qt,{brighter(t){return t=t==null?Se:Math.pow(Se,t),new X(this.r*t,this.g*t,this.b*t,this.opacity)},darker(t){return t=t==null?te:Math.pow(te,t),new X(this.r*t,this.g*t,this.b*t,this.opacity)},rgb(){return this},clamp(){return new X(Qt(this.r),Qt(this.g),Qt(this.b),Vn(this.opacity))},displayable(){return-.5<=this.r&&this.r<255.5&&-.5<=this.g&&this.g<255.5&&-.5<=this.b&&this.b<255.5&&0<=this.opacity&&this.opacity<=1},hex:es,formatHex:es,formatHex8:Iu,formatRgb:ns,toString:ns}));function es(){return`#${Zt(this.r)}${Zt(this.g)}${Zt(this.b)}`}function Iu(){return`#${Zt(this.r)}${Zt(this.g)}${Zt(this.b)}${Zt((isNaN(this.opacity)?1:this.opacity)*255)}`}function ns(){let t=Vn(this.opacity);return`${t===1?"rgb(":"rgba("}${Qt(this.r)}, ${Qt(this.g)}, ${Qt(this.b)}${t===1?")":`, ${t})`}`}function Vn(t){return isNaN(t)?1:Math.max(0,Math.min(1,t))}function Qt(t){return Math.max(0,Math.min(255,Math.round(t)||0))}function Zt(t){return t=Qt(t),(t<16?"0":"")+t.toString(16)}function rs(t,e,n,r){return r<=0?t=e=n=NaN:n<=0||n>=1?t=e=NaN:e<=0&&(t=NaN),new vt(t,e,n,r)}function ls(t){if(t instanceof vt)return new vt(t.h,t.s,t.l,t.opacity);if(t instanceof qt||(t=Ce(t)),!t)return new vt;if(t instanceof vt)return t;t=t.rgb();var e=t.r/255,n=t.g/255,r=t.b/255,i=Math.min(e,n,r),o=Math.max(e,n,r),a=NaN,l=o-i,c=(o+i)/2;return l?(e===o?a=(n-r)/l+(n<r)*6:n===o?a=(r-e)/l+2:a=(e-n)/l+4,l/=c<.5?o+i:2-o-i,a*=60):l=c>0&&c<1?0:a,new vt(a,l,c,t.opacity)}function Gn(t,e,n,r){return arguments.length===1?ls(t):new vt(t,e,n,r??1)}function vt(t,e,n,r){this.h=+t,this.s=+e,this.l=+n,this.opacity=+r}$e(vt,Gn,Je(qt,{brighter(t){return t=t==null?Se:Math.pow(Se,t),new vt(this.h,this.s,this.l*t,this.opacity)},darker(t){return t=t==null?te:Math.pow(te,t),new vt(this.h,this.s,this.l*t,this.opacity)},rgb(){var t=this.h%360+(this.h<0)*360,e=isNaN(t)||isNaN(this.s)?0:this.s,n=this.l,r=n+(n<.5?n:1-n)*e,i=2*n-r;return new X(Gr(t>=240?t-240:t+120,i,r),Gr(t,i,r),Gr(t<120?t+240:t-120,i,r),this.opacity)},clamp(){return new vt(is(this.h),Bn(this.s),Bn(this.l),Vn(this.opacity))},displayable(){return(0<=this.s&&this.s<=1||isNaN(this.s))&&0<=this.l&&this.l<=1&&0<=this.opacity&&this.opacity<=1},formatHsl(){let t=Vn(this.opacity);return`${t===1?"hsl(":"hsla("}${is(this.h)}, ${Bn(this.s)*100}%, ${Bn(this.l)*100}%${t===1?")":`, ${t})`}`}}));function is(t){return t=(t||0)%360,t<0?t+360:t}function Bn(t){return Math.max(0,Math.min(1,t||0))}function Gr(t,e,n){return(t<60?e+(n-e)*t/60:t<180?n:t<240?e+(n-e)*(240-t)/60:e)*255}var us=Math.PI/180,cs=180/Math.PI,Xn=18,fs=.96422,hs=1,ps=.82521,ds=4/29,Te=6/29,ms=3*Te*Te,Uu=Te*Te*Te;function gs(t){if(t instanceof Tt)return new Tt(t.l,t.a,t.b,t.opacity);if(t instanceof Rt)return vs(t);t instanceof X||(t=ti(t));var e=Jr(t.r),n=Jr(t.g),r=Jr(t.b),i=Kr((.2225045*e+.7168786*n+.0606169*r)/hs),o,a;return e===n&&n===r?o=a=i:(o=Kr((.4360747*e+.3850649*n+.1430804*r)/fs),a=Kr((.0139322*e+.0971045*n+.7141733*r)/ps)),new Tt(116*i-16,500*(o-i),200*(i-a),t.opacity)}function _s(t,e,n,r){return arguments.length===1?gs(t):new Tt(t,e,n,r??1)}function Tt(t,e,n,r){this.l=+t,this.a=+e,this.b=+n,this.opacity=+r}$e(Tt,_s,Je(qt,{brighter(t){return new Tt(this.l+Xn*(t??1),this.a,this.b,this.opacity)},darker(t){return new Tt(this.l-Xn*(t??1),this.a,this.b,this.opacity)},rgb(){var t=(this.l+16)/116,e=isNaN(this.a)?t:t+this.a/500,n=isNaN(this.b)?t:t-this.b/200;return e=fs*Zr(e),t=hs*Zr(t),n=ps*Zr(n),new X(Qr(3.1338561*e-1.6168667*t-.4906146*n),Qr(-.9787684*e+1.9161415*t+.033454*n),Qr(.0719453*e-.2289914*t+1.4052427*n),this.opacity)}}));function Kr(t){return t>Uu?Math.pow(t,1/3):t/ms+ds}function Zr(t){return t>Te?t*t*t:ms*(t-ds)}function Qr(t){return 255*(t<=.0031308?12.92*t:1.055*Math.pow(t,1/2.4)-.055)}function Jr(t){return(t/=255)<=.04045?t/12.92:Math.pow((t+.055)/1.055,2.4)}function Hu(t){if(t instanceof Rt)return new Rt(t.h,t.c,t.l,t.opacity);if(t instanceof Tt||(t=gs(t)),t.a===0&&t.b===0)return new Rt(NaN,0<t.l&&t.l<100?0:NaN,t.l,t.opacity);var e=Math.atan2(t.b,t.a)*cs;return new Rt(e<0?e+360:e,Math.sqrt(t.a*t.a+t.b*t.b),t.l,t.opacity)}function Kn(t,e,n,r){return arguments.length===1?Hu(t):new Rt(t,e,n,r??1)}function Rt(t,e,n,r){this.h=+t,this.c=+e,this.l=+n,this.opacity=+r}function vs(t){if(isNaN(t.h))return new Tt(t.l,0,0,t.opacity);var e=t.h*us;return new Tt(t.l,Math.cos(e)*t.c,Math.sin(e)*t.c,t.opacity)}$e(Rt,Kn,Je(qt,{brighter(t){return new Rt(this.h,this.c,this.l+Xn*(t??1),this.opacity)},darker(t){return new Rt(this.h,this.c,this.l-Xn*(t??1),this.opacity)},rgb(){return vs(this).rgb()}}));var ys=-.14861,ei=1.78277,ni=-.29227,Zn=-.90649,Qe=1.97294,os=Qe*Zn,ss=Qe*ei,as=ei*ni-Zn*ys;function qu(t){if(t instanceof Jt)return new Jt(t.h,t.s,t.l,t.opacity);t instanceof X||(t=ti(t));var e=t.r/255,n=t.g/255,r=t.b/255,i=(as*r+os*e-ss*n)/(as+os-ss),o=r-i,a=(Qe*(n-i)-ni*o)/Zn,l=Math.sqrt(a*a+o*o)/(Qe*i*(1-i)),c=l?Math.atan2(a,o)*cs-120:NaN;return new Jt(c<0?c+360:c,l,i,t.opacity)}function Qn(t,e,n,r){return arguments.length===1?qu(t):new Jt(t,e,n,r??1)}function Jt(t,e,n,r){this.h=+t,this.s=+e,this.l=+n,this.opacity=+r}$e(Jt,Qn,Je(qt,{brighter(t){return t=t==null?Se:Math.pow(Se,t),new Jt(this.h,this.s,this.l*t,this.opacity)},darker(t){return t=t==null?te:Math.pow(te,t),new Jt(this.h,this.s,this.l*t,this.opacity)},rgb(){var t=isNaN(this.h)?0:(this.h+120)*us,e=+this.l,n=isNaN(this.s)?0:this.s*e*(1-e),r=Math.cos(t),i=Math.sin(t);return new X(255*(e+n*(ys*r+ei*i)),255*(e+n*(ni*r+Zn*i)),255*(e+n*(Qe*r)),this.opacity)}}));function ks(t,e,n,r,i){var o=t*t,a=o*t;return((1-3*t+3*o-a)*e+(4-6*o+3*a)*n+(1+3*t+3*o-3*a)*r+a*i)/6}function zu(t){var e=t.length-1;return function(n){var r=n<=0?n=0:n>=1?(n=1,e-1):Math.floor(n*e),i=t[r],o=t[r+1],a=r>0?t[r-1]:2*i-o,l=r<e-1?t[r+2]:2*o-i;return ks((n-r/e)*e,a,i,o,l)}}function Wu(t){var e=t.length;return function(n){var r=Math.floor(((n%=1)<0?++n:n)*e),i=t[(r+e-1)%e],o=t[r%e],a=t[(r+1)%e],l=t[(r+2)%e];return ks((n-r/e)*e,i,o,a,l)}}var tr=t=>()=>t;function Ms(t,e){return function(n){return t+n*e}}function Yu(t,e,n){return t=Math.pow(t,n),e=Math.pow(e,n)-t,n=1/n,function(r){return Math.pow(t+r*e,n)}}function si(t,e){var n=e-t;return n?Ms(t,n>180||n<-180?n-360*Math.round(n/360):n):tr(isNaN(t)?e:t)}function ju(t){return(t=+t)==1?at:function(e,n){return n-e?Yu(e,n,t):tr(isNaN(e)?n:e)}}function at(t,e){var n=e-t;return n?Ms(t,n):tr(isNaN(t)?e:t)}var bs=(function t(e){var n=ju(e);function r(i,o){var a=n((i=tn(i)).r,(o=tn(o)).r),l=n(i.g,o.g),c=n(i.b,o.b),u=at(i.opacity,o.opacity);return function(h){return i.r=a(h),i.g=l(h),i.b=c(h),i.opacity=u(h),i+""}}return r.gamma=t,r})(1);function Ts(t){return function(e){var n=e.length,r=new Array(n),i=new Array(n),o=new Array(n),a,l;for(a=0;a<n;++a)l=tn(e[a]),r[a]=l.r||0,i[a]=l.g||0,o[a]=l.b||0;return r=t(r),i=t(i),o=t(o),l.opacity=1,function(c){return l.r=r(c),l.g=i(c),l.b=o(c),l+""}}}var Qd=Ts(zu),Jd=Ts(Wu);function Bu(t,e){e||(e=[]);var n=t?Math.min(e.length,t.length):0,r=e.slice(),i;return function(o){for(i=0;i<n;++i)r[i]=t[i]*(1-o)+e[i]*o;return r}}function Vu(t){return ArrayBuffer.isView(t)&&!(t instanceof DataView)}function Xu(t,e){var n=e?e.length:0,r=t?Math.min(n,t.length):0,i=new Array(r),o=new Array(n),a;for(a=0;a<r;++a)i[a]=er(t[a],e[a]);for(;a<n;++a)o[a]=e[a];return function(l){for(a=0;a<r;++a)o[a]=i[a](l);return o}}function Gu(t,e){var n=new Date;return t=+t,e=+e,function(r){return n.setTime(t*(1-r)+e*r),n}}function yt(t,e){return t=+t,e=+e,function(n){return t*(1-n)+e*n}}function Ku(t,e){var n={},r={},i;(t===null||typeof t!="object")&&(t={}),(e===null||typeof e!="object")&&(e={});for(i in e)i in t?n[i]=er(t[i],e[i]):r[i]=e[i];return function(o){for(i in n)r[i]=n[i](o);return r}}var ii=/[-+]?(?:\d+\.?\d*|\.?\d+)(?:[eE][-+]?\d+)?/g,ri=new RegExp(ii.source,"g");function Zu(t){return function(){return t}}function Qu(t){return function(e){return t(e)+""}}function Ju(t,e){var n=ii.lastIndex=ri.lastIndex=0,r,i,o,a=-1,l=[],c=[];for(t=t+"",e=e+"";(r=ii.exec(t))&&(i=ri.exec(e));)(o=i.index)>n&&(o=e.slice(n,o),l[a]?l[a]+=o:l[++a]=o),(r=r[0])===(i=i[0])?l[a]?l[a]+=i:l[++a]=i:(l[++a]=null,c.push({i:a,x:yt(r,i)})),n=ri.lastIndex;return n<e.length&&(o=e.slice(n),l[a]?l[a]+=o:l[++a]=o),l.length<2?c[0]?Qu(c[0].x):Zu(e):(e=c.length,function(u){for(var h=0,p;h<e;++h)l[(p=c[h]).i]=p.x(u);return l.join("")})}function er(t,e){var n=typeof e,r;return e==null||n==="boolean"?tr(e):(n==="number"?yt:n==="string"?(r=Ce(e))?(e=r,bs):Ju:e instanceof Ce?bs:e instanceof Date?Gu:Vu(e)?Bu:Array.isArray(e)?Xu:typeof e.valueOf!="function"&&typeof e.toString!="function"||isNaN(e)?Ku:yt)(t,e)}function Ss(t,e){return t=+t,e=+e,function(n){return Math.round(t*(1-n)+e*n)}}var xs=180/Math.PI,oi={translateX:0,translateY:0,rotate:0,skewX:0,scaleX:1,scaleY:1};function $s(t,e,n,r,i,o){var a,l,c;return(a=Math.sqrt(t*t+e*e))&&(t/=a,e/=a),(c=t*n+e*r)&&(n-=t*c,r-=e*c),(l=Math.sqrt(n*n+r*r))&&(n/=l,r/=l,c/=l),t*r<e*n&&(t=-t,e=-e,c=-c,a=-a),{translateX:i,translateY:o,rotate:Math.atan2(e,t)*xs,skewX:Math.atan(c)*xs,scaleX:a,scaleY:l}}var Jn;function tc(t){let e=new(typeof DOMMatrix=="function"?DOMMatrix:WebKitCSSMatrix)(t+"");return e.isIdentity?oi:$s(e.a,e.b,e.c,e.d,e.e,e.f)}function ec(t){return t==null||(Jn||(Jn=document.createElementNS("http://www.w3.org/2000/svg","g")),Jn.setAttribute("transform",t),!(t=Jn.transform.baseVal.consolidate()))?oi:(t=t.matrix,$s(t.a,t.b,t.c,t.d,t.e,t.f))}function Cs(t,e,n,r){function i(u){return u.length?u.pop()+" ":""}function o(u,h,p,f,d,m){if(u!==p||h!==f){var b=d.push("translate(",null,e,null,n);m.push({i:b-4,x:yt(u,p)},{i:b-2,x:yt(h,f)})}else(p||f)&&d.push("translate("+p+e+f+n)}function a(u,h,p,f){u!==h?(u-h>180?h+=360:h-u>180&&(u+=360),f.push({i:p.push(i(p)+"rotate(",null,r)-2,x:yt(u,h)})):h&&p.push(i(p)+"rotate("+h+r)}function l(u,h,p,f){u!==h?f.push({i:p.push(i(p)+"skewX(",null,r)-2,x:yt(u,h)}):h&&p.push(i(p)+"skewX("+h+r)}function c(u,h,p,f,d,m){if(u!==p||h!==f){var b=d.push(i(d)+"scale(",null,",",null,")");m.push({i:b-4,x:yt(u,p)},{i:b-2,x:yt(h,f)})}else(p!==1||f!==1)&&d.push(i(d)+"scale("+p+","+f+")")}return function(u,h){var p=[],f=[];return u=t(u),h=t(h),o(u.translateX,u.translateY,h.translateX,h.translateY,p,f),a(u.rotate,h.rotate,p,f),l(u.skewX,h.skewX,p,f),c(u.scaleX,u.scaleY,h.scaleX,h.scaleY,p,f),u=h=null,function(d){for(var m=-1,b=f.length,v;++m<b;)p[(v=f[m]).i]=v.x(d);return p.join("")}}}var tm=Cs(tc,"px, ","px)","deg)"),em=Cs(ec,", ",")",")"),nc=1e-12;function ws(t){return((t=Math.exp(t))+1/t)/2}function rc(t){return((t=Math.exp(t))-1/t)/2}function ic(t){return((t=Math.exp(2*t))-1)/(t+1)}var nm=(function t(e,n,r){function i(o,a){var l=o[0],c=o[1],u=o[2],h=a[0],p=a[1],f=a[2],d=h-l,m=p-c,b=d*d+m*m,v,y;if(b<nc)y=Math.log(f/u)/e,v=function(E){return[l+E*d,c+E*m,u*Math.exp(e*E*y)]};else{var g=Math.sqrt(b),T=(f*f-u*u+r*b)/(2*u*n*g),M=(f*f-u*u-r*b)/(2*f*n*g),R=Math.log(Math.sqrt(T*T+1)-T),x=Math.log(Math.sqrt(M*M+1)-M);y=(x-R)/e,v=function(E){var k=E*y,Z=ws(R),Q=u/(n*g)*(Z*ic(e*k+R)-rc(R));return[l+Q*d,c+Q*m,u*Z/ws(e*k+R)]}}return v.duration=Math.abs(y)*1e3*e/Math.SQRT2,v}return i.rho=function(o){var a=Math.max(.001,+o),l=a*a,c=l*l;return t(a,l,c)},i})(Math.SQRT2,2,4);function Ps(t){return function(e,n){var r=t((e=Gn(e)).h,(n=Gn(n)).h),i=at(e.s,n.s),o=at(e.l,n.l),a=at(e.opacity,n.opacity);return function(l){return e.h=r(l),e.s=i(l),e.l=o(l),e.opacity=a(l),e+""}}}var rm=Ps(si),im=Ps(at);function Ns(t){return function(e,n){var r=t((e=Kn(e)).h,(n=Kn(n)).h),i=at(e.c,n.c),o=at(e.l,n.l),a=at(e.opacity,n.opacity);return function(l){return e.h=r(l),e.c=i(l),e.l=o(l),e.opacity=a(l),e+""}}}var om=Ns(si),sm=Ns(at);function As(t){return(function e(n){n=+n;function r(i,o){var a=t((i=Qn(i)).h,(o=Qn(o)).h),l=at(i.s,o.s),c=at(i.l,o.l),u=at(i.opacity,o.opacity);return function(h){return i.h=a(h),i.s=l(h),i.l=c(Math.pow(h,n)),i.opacity=u(h),i+""}}return r.gamma=e,r})(1)}var am=As(si),lm=As(at);function oc(t){return Math.abs(t=Math.round(t))>=1e21?t.toLocaleString("en").replace(/,/g,""):t.toString(10)}function rr(t,e){if(!isFinite(t)||t===0)return null;var n=(t=e?t.toExponential(e-1):t.toExponential()).indexOf("e"),r=t.slice(0,n);return[r.length>1?r[0]+r.slice(2):r,+t.slice(n+1)]}function Pe(t){return t=rr(Math.abs(t)),t?t[1]:NaN}function sc(t,e){return function(n,r){for(var i=n.length,o=[],a=0,l=t[0],c=0;i>0&&l>0&&(c+l+1>r&&(l=Math.max(1,r-c)),o.push(n.substring(i-=l,i+l)),!((c+=l+1)>r));)l=t[a=(a+1)%t.length];return o.reverse().join(e)}}function ac(t){return function(e){return e.replace(/[0-9]/g,function(n){return t[+n]})}}var lc=/^(?:(.)?([<>=^]))?([+\-( ])?([$#])?(0)?(\d+)?(,)?(\.\d+)?(~)?([a-z%])?$/i;function en(t){if(!(e=lc.exec(t)))throw new Error("invalid format: "+t);var e;return new ai({fill:e[1],align:e[2],sign:e[3],symbol:e[4],zero:e[5],width:e[6],comma:e[7],precision:e[8]&&e[8].slice(1),trim:e[9],type:e[10]})}en.prototype=ai.prototype;function ai(t){this.fill=t.fill===void 0?" ":t.fill+"",this.align=t.align===void 0?">":t.align+"",this.sign=t.sign===void 0?"-":t.sign+"",this.symbol=t.symbol===void 0?"":t.symbol+"",this.zero=!!t.zero,this.width=t.width===void 0?void 0:+t.width,this.comma=!!t.comma,this.precision=t.precision===void 0?void 0:+t.precision,this.trim=!!t.trim,this.type=t.type===void 0?"":t.type+""}ai.prototype.toString=function(){return this.fill+this.align+this.sign+this.symbol+(this.zero?"0":"")+(this.width===void 0?"":Math.max(1,this.width|0))+(this.comma?",":"")+(this.precision===void 0?"":"."+Math.max(0,this.precision|0))+(this.trim?"~":"")+this.type};function uc(t){t:for(var e=t.length,n=1,r=-1,i;n<e;++n)switch(t[n]){case".":r=i=n;break;case"0":r===0&&(r=n),i=n;break;default:if(!+t[n])break t;r>0&&(r=0);break}return r>0?t.slice(0,r)+t.slice(i+1):t}var ir;function cc(t,e){var n=rr(t,e);if(!n)return ir=void 0,t.toPrecision(e);var r=n[0],i=n[1],o=i-(ir=Math.max(-8,Math.min(8,Math.floor(i/3)))*3)+1,a=r.length;return o===a?r:o>a?r+new Array(o-a+1).join("0"):o>0?r.slice(0,o)+"."+r.slice(o):"0."+new Array(1-o).join("0")+rr(t,Math.max(0,e+o-1))[0]}function Rs(t,e){var n=rr(t,e);if(!n)return t+"";var r=n[0],i=n[1];return i<0?"0."+new Array(-i).join("0")+r:r.length>i+1?r.slice(0,i+1)+"."+r.slice(i+1):r+new Array(i-r.length+2).join("0")}var Es={"%":(t,e)=>(t*100).toFixed(e),b:t=>Math.round(t).toString(2),c:t=>t+"",d:oc,e:(t,e)=>t.toExponential(e),f:(t,e)=>t.toFixed(e),g:(t,e)=>t.toPrecision(e),o:t=>Math.round(t).toString(8),p:(t,e)=>Rs(t*100,e),r:Rs,s:cc,X:t=>Math.round(t).toString(16).toUpperCase(),x:t=>Math.round(t).toString(16)};function Os(t){return t}var Fs=Array.prototype.map,Ds=["y","z","a","f","p","n","\xB5","m","","k","M","G","T","P","E","Z","Y"];function fc(t){var e=t.grouping===void 0||t.thousands===void 0?Os:sc(Fs.call(t.grouping,Number),t.thousands+""),n=t.currency===void 0?"":t.currency[0]+"",r=t.currency===void 0?"":t.currency[1]+"",i=t.decimal===void 0?".":t.decimal+"",o=t.numerals===void 0?Os:ac(Fs.call(t.numerals,String)),a=t.percent===void 0?"%":t.percent+"",l=t.minus===void 0?"\u2212":t.minus+"",c=t.nan===void 0?"NaN":t.nan+"";function u(p,f){p=en(p);var d=p.fill,m=p.align,b=p.sign,v=p.symbol,y=p.zero,g=p.width,T=p.comma,M=p.precision,R=p.trim,x=p.type;x==="n"?(T=!0,x="g"):Es[x]||(M===void 0&&(M=12),R=!0,x="g"),(y||d==="0"&&m==="=")&&(y=!0,d="0",m="=");var E=(f&&f.prefix!==void 0?f.prefix:"")+(v==="$"?n:v==="#"&&/[boxX]/.test(x)?"0"+x.toLowerCase():""),k=(v==="$"?r:/[%p]/.test(x)?a:"")+(f&&f.suffix!==void 0?f.suffix:""),Z=Es[x],Q=/[defgprs%]/.test(x);M=M===void 0?6:/[gprs]/.test(x)?Math.max(1,Math.min(21,M)):Math.max(0,Math.min(20,M));function gt(C){var $t=E,rt=k,Dt,pn,ue;if(x==="c")rt=Z(C)+rt,C="";else{C=+C;var ce=C<0||1/C<0;if(C=isNaN(C)?c:Z(Math.abs(C),M),R&&(C=uc(C)),ce&&+C==0&&b!=="+"&&(ce=!1),$t=(ce?b==="("?b:l:b==="-"||b==="("?"":b)+$t,rt=(x==="s"&&!isNaN(C)&&ir!==void 0?Ds[8+ir/3]:"")+rt+(ce&&b==="("?")":""),Q){for(Dt=-1,pn=C.length;++Dt<pn;)if(ue=C.charCodeAt(Dt),48>ue||ue>57){rt=(ue===46?i+C.slice(Dt+1):C.slice(Dt))+rt,C=C.slice(0,Dt);break}}}T&&!y&&(C=e(C,1/0));var fe=$t.length+C.length+rt.length,_t=fe<g?new Array(g-fe+1).join(d):"";switch(T&&y&&(C=e(_t+C,_t.length?g-rt.length:1/0),_t=""),m){case"<":C=$t+C+rt+_t;break;case"=":C=$t+_t+C+rt;break;case"^":C=_t.slice(0,fe=_t.length>>1)+$t+C+rt+_t.slice(fe);break;default:C=_t+$t+C+rt;break}return o(C)}return gt.toString=function(){return p+""},gt}function h(p,f){var d=Math.max(-8,Math.min(8,Math.floor(Pe(f)/3)))*3,m=Math.pow(10,-d),b=u((p=en(p),p.type="f",p),{suffix:Ds[8+d/3]});return function(v){return b(m*v)}}return{format:u,formatPrefix:h}}var nr,li,ui;hc({thousands:",",grouping:[3],currency:["$",""]});function hc(t){return nr=fc(t),li=nr.format,ui=nr.formatPrefix,nr}function Ls(t){return Math.max(0,-Pe(Math.abs(t)))}function Is(t,e){return Math.max(0,Math.max(-8,Math.min(8,Math.floor(Pe(e)/3)))*3-Pe(Math.abs(t)))}function Us(t,e){return t=Math.abs(t),e=Math.abs(e)-t,Math.max(0,Pe(e)-Pe(t))+1}var ci=new Date,fi=new Date;function Y(t,e,n,r){function i(o){return t(o=arguments.length===0?new Date:new Date(+o)),o}return i.floor=o=>(t(o=new Date(+o)),o),i.ceil=o=>(t(o=new Date(o-1)),e(o,1),t(o),o),i.round=o=>{let a=i(o),l=i.ceil(o);return o-a<l-o?a:l},i.offset=(o,a)=>(e(o=new Date(+o),a==null?1:Math.floor(a)),o),i.range=(o,a,l)=>{let c=[];if(o=i.ceil(o),l=l==null?1:Math.floor(l),!(o<a)||!(l>0))return c;let u;do c.push(u=new Date(+o)),e(o,l),t(o);while(u<o&&o<a);return c},i.filter=o=>Y(a=>{if(a>=a)for(;t(a),!o(a);)a.setTime(a-1)},(a,l)=>{if(a>=a)if(l<0)for(;++l<=0;)for(;e(a,-1),!o(a););else for(;--l>=0;)for(;e(a,1),!o(a););}),n&&(i.count=(o,a)=>(ci.setTime(+o),fi.setTime(+a),t(ci),t(fi),Math.floor(n(ci,fi))),i.every=o=>(o=Math.floor(o),!isFinite(o)||!(o>0)?null:o>1?i.filter(r?a=>r(a)%o===0:a=>i.count(0,a)%o===0):i)),i}var or=Y(()=>{},(t,e)=>{t.setTime(+t+e)},(t,e)=>e-t);or.every=t=>(t=Math.floor(t),!isFinite(t)||!(t>0)?null:t>1?Y(e=>{e.setTime(Math.floor(e/t)*t)},(e,n)=>{e.setTime(+e+n*t)},(e,n)=>(n-e)/t):or);var hm=or.range,Et=1e3,mt=Et*60,Ot=mt*60,Ft=Ot*24,pi=Ft*7,Hs=Ft*30,hi=Ft*365,zt=Y(t=>{t.setTime(t-t.getMilliseconds())},(t,e)=>{t.setTime(+t+e*Et)},(t,e)=>(e-t)/Et,t=>t.getUTCSeconds()),pm=zt.range,di=Y(t=>{t.setTime(t-t.getMilliseconds()-t.getSeconds()*Et)},(t,e)=>{t.setTime(+t+e*mt)},(t,e)=>(e-t)/mt,t=>t.getMinutes()),dm=di.range,sr=Y(t=>{t.setUTCSeconds(0,0)},(t,e)=>{t.setTime(+t+e*mt)},(t,e)=>(e-t)/mt,t=>t.getUTCMinutes()),mm=sr.range,mi=Y(t=>{t.setTime(t-t.getMilliseconds()-t.getSeconds()*Et-t.getMinutes()*mt)},(t,e)=>{t.setTime(+t+e*Ot)},(t,e)=>(e-t)/Ot,t=>t.getHours()),gm=mi.range,ar=Y(t=>{t.setUTCMinutes(0,0,0)},(t,e)=>{t.setTime(+t+e*Ot)},(t,e)=>(e-t)/Ot,t=>t.getUTCHours()),_m=ar.range,Ne=Y(t=>t.setHours(0,0,0,0),(t,e)=>t.setDate(t.getDate()+e),(t,e)=>(e-t-(e.getTimezoneOffset()-t.getTimezoneOffset())*mt)/Ft,t=>t.getDate()-1),vm=Ne.range,Ae=Y(t=>{t.setUTCHours(0,0,0,0)},(t,e)=>{t.setUTCDate(t.getUTCDate()+e)},(t,e)=>(e-t)/Ft,t=>t.getUTCDate()-1),ym=Ae.range,qs=Y(t=>{t.setUTCHours(0,0,0,0)},(t,e)=>{t.setUTCDate(t.getUTCDate()+e)},(t,e)=>(e-t)/Ft,t=>Math.floor(t/Ft)),bm=qs.range;function ee(t){return Y(e=>{e.setDate(e.getDate()-(e.getDay()+7-t)%7),e.setHours(0,0,0,0)},(e,n)=>{e.setDate(e.getDate()+n*7)},(e,n)=>(n-e-(n.getTimezoneOffset()-e.getTimezoneOffset())*mt)/pi)}var nn=ee(0),rn=ee(1),pc=ee(2),dc=ee(3),ne=ee(4),mc=ee(5),gc=ee(6),xm=nn.range,wm=rn.range,km=pc.range,Mm=dc.range,Tm=ne.range,Sm=mc.range,$m=gc.range;function re(t){return Y(e=>{e.setUTCDate(e.getUTCDate()-(e.getUTCDay()+7-t)%7),e.setUTCHours(0,0,0,0)},(e,n)=>{e.setUTCDate(e.getUTCDate()+n*7)},(e,n)=>(n-e)/pi)}var Re=re(0),on=re(1),_c=re(2),vc=re(3),ie=re(4),yc=re(5),bc=re(6),Cm=Re.range,Pm=on.range,Nm=_c.range,Am=vc.range,Rm=ie.range,Em=yc.range,Om=bc.range,gi=Y(t=>{t.setDate(1),t.setHours(0,0,0,0)},(t,e)=>{t.setMonth(t.getMonth()+e)},(t,e)=>e.getMonth()-t.getMonth()+(e.getFullYear()-t.getFullYear())*12,t=>t.getMonth()),Fm=gi.range,lr=Y(t=>{t.setUTCDate(1),t.setUTCHours(0,0,0,0)},(t,e)=>{t.setUTCMonth(t.getUTCMonth()+e)},(t,e)=>e.getUTCMonth()-t.getUTCMonth()+(e.getUTCFullYear()-t.getUTCFullYear())*12,t=>t.getUTCMonth()),Dm=lr.range,St=Y(t=>{t.setMonth(0,1),t.setHours(0,0,0,0)},(t,e)=>{t.setFullYear(t.getFullYear()+e)},(t,e)=>e.getFullYear()-t.getFullYear(),t=>t.getFullYear());St.every=t=>!isFinite(t=Math.floor(t))||!(t>0)?null:Y(e=>{e.setFullYear(Math.floor(e.getFullYear()/t)*t),e.setMonth(0,1),e.setHours(0,0,0,0)},(e,n)=>{e.setFullYear(e.getFullYear()+n*t)});var Lm=St.range,bt=Y(t=>{t.setUTCMonth(0,1),t.setUTCHours(0,0,0,0)},(t,e)=>{t.setUTCFullYear(t.getUTCFullYear()+e)},(t,e)=>e.getUTCFullYear()-t.getUTCFullYear(),t=>t.getUTCFullYear());bt.every=t=>!isFinite(t=Math.floor(t))||!(t>0)?null:Y(e=>{e.setUTCFullYear(Math.floor(e.getUTCFullYear()/t)*t),e.setUTCMonth(0,1),e.setUTCHours(0,0,0,0)},(e,n)=>{e.setUTCFullYear(e.getUTCFullYear()+n*t)});var Im=bt.range;function zs(t,e,n,r,i,o){let a=[[zt,1,Et],[zt,5,5*Et],[zt,15,15*Et],[zt,30,30*Et],[o,1,mt],[o,5,5*mt],[o,15,15*mt],[o,30,30*mt],[i,1,Ot],[i,3,3*Ot],[i,6,6*Ot],[i,12,12*Ot],[r,1,Ft],[r,2,2*Ft],[n,1,pi],[e,1,Hs],[e,3,3*Hs],[t,1,hi]];function l(u,h,p){let f=h<u;f&&([u,h]=[h,u]);let d=p&&typeof p.range=="function"?p:c(u,h,p),m=d?d.range(u,+h+1):[];return f?m.reverse():m}function c(u,h,p){let f=Math.abs(h-u)/p,d=Yn(([,,v])=>v).right(a,f);if(d===a.length)return t.every(Ke(u/hi,h/hi,p));if(d===0)return or.every(Math.max(Ke(u,h,p),1));let[m,b]=a[f/a[d-1][2]<a[d][2]/f?d-1:d];return m.every(b)}return[l,c]}var[Ws,Ys]=zs(bt,lr,Re,qs,ar,sr),[xc,wc]=zs(St,gi,nn,Ne,mi,di);function _i(t){if(0<=t.y&&t.y<100){var e=new Date(-1,t.m,t.d,t.H,t.M,t.S,t.L);return e.setFullYear(t.y),e}return new Date(t.y,t.m,t.d,t.H,t.M,t.S,t.L)}function vi(t){if(0<=t.y&&t.y<100){var e=new Date(Date.UTC(-1,t.m,t.d,t.H,t.M,t.S,t.L));return e.setUTCFullYear(t.y),e}return new Date(Date.UTC(t.y,t.m,t.d,t.H,t.M,t.S,t.L))}function sn(t,e,n){return{y:t,m:e,d:n,H:0,M:0,S:0,L:0}}function kc(t){var e=t.dateTime,n=t.date,r=t.time,i=t.periods,o=t.days,a=t.shortDays,l=t.months,c=t.shortMonths,u=an(i),h=ln(i),p=an(o),f=ln(o),d=an(a),m=ln(a),b=an(l),v=ln(l),y=an(c),g=ln(c),T={a:ue,A:ce,b:fe,B:_t,c:null,d:Ks,e:Ks,f:Bc,g:nf,G:of,H:Wc,I:Yc,j:jc,L:ea,m:Vc,M:Xc,p:dl,q:ml,Q:Js,s:ta,S:Gc,u:Kc,U:Zc,V:Qc,w:Jc,W:tf,x:null,X:null,y:ef,Y:rf,Z:sf,"%":Qs},M={a:gl,A:_l,b:vl,B:yl,c:null,d:Zs,e:Zs,f:cf,g:bf,G:wf,H:af,I:lf,j:uf,L:ra,m:ff,M:hf,p:bl,q:xl,Q:Js,s:ta,S:pf,u:df,U:mf,V:gf,w:_f,W:vf,x:null,X:null,y:yf,Y:xf,Z:kf,"%":Qs},R={a:Q,A:gt,b:C,B:$t,c:rt,d:Xs,e:Xs,f:Uc,g:Vs,G:Bs,H:Gs,I:Gs,j:Fc,L:Ic,m:Oc,M:Dc,p:Z,q:Ec,Q:qc,s:zc,S:Lc,u:Cc,U:Pc,V:Nc,w:$c,W:Ac,x:Dt,X:pn,y:Vs,Y:Bs,Z:Rc,"%":Hc};T.x=x(n,T),T.X=x(r,T),T.c=x(e,T),M.x=x(n,M),M.X=x(r,M),M.c=x(e,M);function x(w,S){return function(N){var _=[],it=-1,F=0,ut=w.length,ct,Yt,Ui;for(N instanceof Date||(N=new Date(+N));++it<ut;)w.charCodeAt(it)===37&&(_.push(w.slice(F,it)),(Yt=js[ct=w.charAt(++it)])!=null?ct=w.charAt(++it):Yt=ct==="e"?" ":"0",(Ui=S[ct])&&(ct=Ui(N,Yt)),_.push(ct),F=it+1);return _.push(w.slice(F,it)),_.join("")}}function E(w,S){return function(N){var _=sn(1900,void 0,1),it=k(_,w,N+="",0),F,ut;if(it!=N.length)return null;if("Q"in _)return new Date(_.Q);if("s"in _)return new Date(_.s*1e3+("L"in _?_.L:0));if(S&&!("Z"in _)&&(_.Z=0),"p"in _&&(_.H=_.H%12+_.p*12),_.m===void 0&&(_.m="q"in _?_.q:0),"V"in _){if(_.V<1||_.V>53)return null;"w"in _||(_.w=1),"Z"in _?(F=vi(sn(_.y,0,1)),ut=F.getUTCDay(),F=ut>4||ut===0?on.ceil(F):on(F),F=Ae.offset(F,(_.V-1)*7),_.y=F.getUTCFullYear(),_.m=F.getUTCMonth(),_.d=F.getUTCDate()+(_.w+6)%7):(F=_i(sn(_.y,0,1)),ut=F.getDay(),F=ut>4||ut===0?rn.ceil(F):rn(F),F=Ne.offset(F,(_.V-1)*7),_.y=F.getFullYear(),_.m=F.getMonth(),_.d=F.getDate()+(_.w+6)%7)}else("W"in _||"U"in _)&&("w"in _||(_.w="u"in _?_.u%7:"W"in _?1:0),ut="Z"in _?vi(sn(_.y,0,1)).getUTCDay():_i(sn(_.y,0,1)).getDay(),_.m=0,_.d="W"in _?(_.w+6)%7+_.W*7-(ut+5)%7:_.w+_.U*7-(ut+6)%7);return"Z"in _?(_.H+=_.Z/100|0,_.M+=_.Z%100,vi(_)):_i(_)}}function k(w,S,N,_){for(var it=0,F=S.length,ut=N.length,ct,Yt;it<F;){if(_>=ut)return-1;if(ct=S.charCodeAt(it++),ct===37){if(ct=S.charAt(it++),Yt=R[ct in js?S.charAt(it++):ct],!Yt||(_=Yt(w,N,_))<0)return-1}else if(ct!=N.charCodeAt(_++))return-1}return _}function Z(w,S,N){var _=u.exec(S.slice(N));return _?(w.p=h.get(_[0].toLowerCase()),N+_[0].length):-1}function Q(w,S,N){var _=d.exec(S.slice(N));return _?(w.w=m.get(_[0].toLowerCase()),N+_[0].length):-1}function gt(w,S,N){var _=p.exec(S.slice(N));return _?(w.w=f.get(_[0].toLowerCase()),N+_[0].length):-1}function C(w,S,N){var _=y.exec(S.slice(N));return _?(w.m=g.get(_[0].toLowerCase()),N+_[0].length):-1}function $t(w,S,N){var _=b.exec(S.slice(N));return _?(w.m=v.get(_[0].toLowerCase()),N+_[0].length):-1}function rt(w,S,N){return k(w,e,S,N)}function Dt(w,S,N){return k(w,n,S,N)}function pn(w,S,N){return k(w,r,S,N)}function ue(w){return a[w.getDay()]}function ce(w){return o[w.getDay()]}function fe(w){return c[w.getMonth()]}function _t(w){return l[w.getMonth()]}function dl(w){return i[+(w.getHours()>=12)]}function ml(w){return 1+~~(w.getMonth()/3)}function gl(w){return a[w.getUTCDay()]}function _l(w){return o[w.getUTCDay()]}function vl(w){return c[w.getUTCMonth()]}function yl(w){return l[w.getUTCMonth()]}function bl(w){return i[+(w.getUTCHours()>=12)]}function xl(w){return 1+~~(w.getUTCMonth()/3)}return{format:function(w){var S=x(w+="",T);return S.toString=function(){return w},S},parse:function(w){var S=E(w+="",!1);return S.toString=function(){return w},S},utcFormat:function(w){var S=x(w+="",M);return S.toString=function(){return w},S},utcParse:function(w){var S=E(w+="",!0);return S.toString=function(){return w},S}}}var js={"-":"",_:" ",0:"0"},G=/^\s*\d+/,Mc=/^%/,Tc=/[\\^$*+?|[\]().{}]/g;function A(t,e,n){var r=t<0?"-":"",i=(r?-t:t)+"",o=i.length;return r+(o<n?new Array(n-o+1).join(e)+i:i)}function Sc(t){return t.replace(Tc,"\\$&")}function an(t){return new RegExp("^(?:"+t.map(Sc).join("|")+")","i")}function ln(t){return new Map(t.map((e,n)=>[e.toLowerCase(),n]))}function $c(t,e,n){var r=G.exec(e.slice(n,n+1));return r?(t.w=+r[0],n+r[0].length):-1}function Cc(t,e,n){var r=G.exec(e.slice(n,n+1));return r?(t.u=+r[0],n+r[0].length):-1}function Pc(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.U=+r[0],n+r[0].length):-1}function Nc(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.V=+r[0],n+r[0].length):-1}function Ac(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.W=+r[0],n+r[0].length):-1}function Bs(t,e,n){var r=G.exec(e.slice(n,n+4));return r?(t.y=+r[0],n+r[0].length):-1}function Vs(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.y=+r[0]+(+r[0]>68?1900:2e3),n+r[0].length):-1}function Rc(t,e,n){var r=/^(Z)|([+-]\d\d)(?::?(\d\d))?/.exec(e.slice(n,n+6));return r?(t.Z=r[1]?0:-(r[2]+(r[3]||"00")),n+r[0].length):-1}function Ec(t,e,n){var r=G.exec(e.slice(n,n+1));return r?(t.q=r[0]*3-3,n+r[0].length):-1}function Oc(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.m=r[0]-1,n+r[0].length):-1}function Xs(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.d=+r[0],n+r[0].length):-1}function Fc(t,e,n){var r=G.exec(e.slice(n,n+3));return r?(t.m=0,t.d=+r[0],n+r[0].length):-1}function Gs(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.H=+r[0],n+r[0].length):-1}function Dc(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.M=+r[0],n+r[0].length):-1}function Lc(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.S=+r[0],n+r[0].length):-1}function Ic(t,e,n){var r=G.exec(e.slice(n,n+3));return r?(t.L=+r[0],n+r[0].length):-1}function Uc(t,e,n){var r=G.exec(e.slice(n,n+6));return r?(t.L=Math.floor(r[0]/1e3),n+r[0].length):-1}function Hc(t,e,n){var r=Mc.exec(e.slice(n,n+1));return r?n+r[0].length:-1}function qc(t,e,n){var r=G.exec(e.slice(n));return r?(t.Q=+r[0],n+r[0].length):-1}function zc(t,e,n){var r=G.exec(e.slice(n));return r?(t.s=+r[0],n+r[0].length):-1}function Ks(t,e){return A(t.getDate(),e,2)}function Wc(t,e){return A(t.getHours(),e,2)}function Yc(t,e){return A(t.getHours()%12||12,e,2)}function jc(t,e){return A(1+Ne.count(St(t),t),e,3)}function ea(t,e){return A(t.getMilliseconds(),e,3)}function Bc(t,e){return ea(t,e)+"000"}function Vc(t,e){return A(t.getMonth()+1,e,2)}function Xc(t,e){return A(t.getMinutes(),e,2)}function Gc(t,e){return A(t.getSeconds(),e,2)}function Kc(t){var e=t.getDay();return e===0?7:e}function Zc(t,e){return A(nn.count(St(t)-1,t),e,2)}function na(t){var e=t.getDay();return e>=4||e===0?ne(t):ne.ceil(t)}function Qc(t,e){return t=na(t),A(ne.count(St(t),t)+(St(t).getDay()===4),e,2)}function Jc(t){return t.getDay()}function tf(t,e){return A(rn.count(St(t)-1,t),e,2)}function ef(t,e){return A(t.getFullYear()%100,e,2)}function nf(t,e){return t=na(t),A(t.getFullYear()%100,e,2)}function rf(t,e){return A(t.getFullYear()%1e4,e,4)}function of(t,e){var n=t.getDay();return t=n>=4||n===0?ne(t):ne.ceil(t),A(t.getFullYear()%1e4,e,4)}function sf(t){var e=t.getTimezoneOffset();return(e>0?"-":(e*=-1,"+"))+A(e/60|0,"0",2)+A(e%60,"0",2)}function Zs(t,e){return A(t.getUTCDate(),e,2)}function af(t,e){return A(t.getUTCHours(),e,2)}function lf(t,e){return A(t.getUTCHours()%12||12,e,2)}function uf(t,e){return A(1+Ae.count(bt(t),t),e,3)}function ra(t,e){return A(t.getUTCMilliseconds(),e,3)}function cf(t,e){return ra(t,e)+"000"}function ff(t,e){return A(t.getUTCMonth()+1,e,2)}function hf(t,e){return A(t.getUTCMinutes(),e,2)}function pf(t,e){return A(t.getUTCSeconds(),e,2)}function df(t){var e=t.getUTCDay();return e===0?7:e}function mf(t,e){return A(Re.count(bt(t)-1,t),e,2)}function ia(t){var e=t.getUTCDay();return e>=4||e===0?ie(t):ie.ceil(t)}function gf(t,e){return t=ia(t),A(ie.count(bt(t),t)+(bt(t).getUTCDay()===4),e,2)}function _f(t){return t.getUTCDay()}function vf(t,e){return A(on.count(bt(t)-1,t),e,2)}function yf(t,e){return A(t.getUTCFullYear()%100,e,2)}function bf(t,e){return t=ia(t),A(t.getUTCFullYear()%100,e,2)}function xf(t,e){return A(t.getUTCFullYear()%1e4,e,4)}function wf(t,e){var n=t.getUTCDay();return t=n>=4||n===0?ie(t):ie.ceil(t),A(t.getUTCFullYear()%1e4,e,4)}function kf(){return"+0000"}function Qs(){return"%"}function Js(t){return+t}function ta(t){return Math.floor(+t/1e3)}var Ee,oa,Mf,ur,sa;Tf({dateTime:"%x, %X",date:"%-m/%-d/%Y",time:"%-I:%M:%S %p",periods:["AM","PM"],days:["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"],shortDays:["Sun","Mon","Tue","Wed","Thu","Fri","Sat"],months:["January","February","March","April","May","June","July","August","September","October","November","December"],shortMonths:["Jan","Feb","Mar","Apr","May","Jun","Jul","Aug","Sep","Oct","Nov","Dec"]});function Tf(t){return Ee=kc(t),oa=Ee.format,Mf=Ee.parse,ur=Ee.utcFormat,sa=Ee.utcParse,Ee}var aa="%Y-%m-%dT%H:%M:%S.%LZ";function Sf(t){return t.toISOString()}var qm=Date.prototype.toISOString?Sf:ur(aa);function $f(t){var e=new Date(t);return isNaN(e)?null:e}var zm=+new Date("2000-01-01T00:00:00.000Z")?$f:sa(aa);function ua(t,e){switch(arguments.length){case 0:break;case 1:this.range(t);break;default:this.range(e).domain(t);break}return this}var t0=Symbol("implicit");function Cf(t){return function(){return t}}function Pf(t){return+t}var la=[0,1];function Oe(t){return t}function yi(t,e){return(e-=t=+t)?function(n){return(n-t)/e}:Cf(isNaN(e)?NaN:.5)}function Nf(t,e){var n;return t>e&&(n=t,t=e,e=n),function(r){return Math.max(t,Math.min(e,r))}}function Af(t,e,n){var r=t[0],i=t[1],o=e[0],a=e[1];return i<r?(r=yi(i,r),o=n(a,o)):(r=yi(r,i),o=n(o,a)),function(l){return o(r(l))}}function Rf(t,e,n){var r=Math.min(t.length,e.length)-1,i=new Array(r),o=new Array(r),a=-1;for(t[r]<t[0]&&(t=t.slice().reverse(),e=e.slice().reverse());++a<r;)i[a]=yi(t[a],t[a+1]),o[a]=n(e[a],e[a+1]);return function(l){var c=Vo(t,l,1,r)-1;return o[c](i[c](l))}}function ca(t,e){return e.domain(t.domain()).range(t.range()).interpolate(t.interpolate()).clamp(t.clamp()).unknown(t.unknown())}function Ef(){var t=la,e=la,n=er,r,i,o,a=Oe,l,c,u;function h(){var f=Math.min(t.length,e.length);return a!==Oe&&(a=Nf(t[0],t[f-1])),l=f>2?Rf:Af,c=u=null,p}function p(f){return f==null||isNaN(f=+f)?o:(c||(c=l(t.map(r),e,n)))(r(a(f)))}return p.invert=function(f){return a(i((u||(u=l(e,t.map(r),yt)))(f)))},p.domain=function(f){return arguments.length?(t=Array.from(f,Pf),h()):t.slice()},p.range=function(f){return arguments.length?(e=Array.from(f),h()):e.slice()},p.rangeRound=function(f){return e=Array.from(f),n=Ss,h()},p.clamp=function(f){return arguments.length?(a=f?!0:Oe,h()):a!==Oe},p.interpolate=function(f){return arguments.length?(n=f,h()):n},p.unknown=function(f){return arguments.length?(o=f,p):o},function(f,d){return r=f,i=d,h()}}function fa(){return Ef()(Oe,Oe)}function Of(t,e,n,r){var i=Ke(t,e,n),o;switch(r=en(r??",f"),r.type){case"s":{var a=Math.max(Math.abs(t),Math.abs(e));return r.precision==null&&!isNaN(o=Is(i,a))&&(r.precision=o),ui(r,a)}case"":case"e":case"g":case"p":case"r":{r.precision==null&&!isNaN(o=Us(i,Math.max(Math.abs(t),Math.abs(e))))&&(r.precision=o-(r.type==="e"));break}case"f":case"%":{r.precision==null&&!isNaN(o=Ls(i))&&(r.precision=o-(r.type==="%")*2);break}}return li(r)}function Ff(t){var e=t.domain;return t.ticks=function(n){var r=e();return Ko(r[0],r[r.length-1],n??10)},t.tickFormat=function(n,r){var i=e();return Of(i[0],i[i.length-1],n??10,r)},t.nice=function(n){n==null&&(n=10);var r=e(),i=0,o=r.length-1,a=r[i],l=r[o],c,u,h=10;for(l<a&&(u=a,a=l,l=u,u=i,i=o,o=u);h-- >0;){if(u=Wn(a,l,n),u===c)return r[i]=a,r[o]=l,e(r);if(u>0)a=Math.floor(a/u)*u,l=Math.ceil(l/u)*u;else if(u<0)a=Math.ceil(a*u)/u,l=Math.floor(l*u)/u;else break;c=u}return t},t}function oe(){var t=fa();return t.copy=function(){return ca(t,oe())},ua.apply(t,arguments),Ff(t)}function Df(t,e){t=t.slice();var n=0,r=t.length-1,i=t[n],o=t[r],a;return o<i&&(a=n,n=r,r=a,a=i,i=o,o=a),t[n]=e.floor(i),t[r]=e.ceil(o),t}function Lf(t){return new Date(t)}function If(t){return t instanceof Date?+t:Math.round(t)}function ha(t,e,n,r,i,o,a,l,c,u){var h=fa(),p=h.invert,f=h.domain,d=u(".%L"),m=u(":%S"),b=u("%I:%M"),v=u("%I %p"),y=u("%a %d"),g=u("%b %d"),T=u("%B"),M=u("%Y");function R(x){return(c(x)<x?d:l(x)<x?m:a(x)<x?b:o(x)<x?v:r(x)<x?i(x)<x?y:g:n(x)<x?T:M)(x)}return h.invert=function(x){return new Date(Math.round(p(x)))},h.domain=function(x){return arguments.length?f(Array.from(x,If)):f().map(Lf)},h.ticks=function(x){var E=f();return t(E[0],E[E.length-1],x??10)},h.tickFormat=function(x,E){return E==null?R:u(E)},h.nice=function(x){var E=f();return(!x||typeof x.range!="function")&&(x=e(E[0],E[E.length-1],x??10)),x?f(Df(E,x)):h},h.copy=function(){return ca(h,ha(t,e,n,r,i,o,a,l,c,u))},h}function pa(){return ua.apply(ha(Ws,Ys,bt,lr,Re,Ae,ar,sr,zt,ur).domain([Date.UTC(2e3,0,1),Date.UTC(2e3,0,2)]),arguments)}var un=Math.PI,bi=2*un,se=1e-6,Uf=bi-se;function da(t){this._+=t[0];for(let e=1,n=t.length;e<n;++e)this._+=arguments[e]+t[e]}function Hf(t){let e=Math.floor(t);if(!(e>=0))throw new Error(`invalid digits: ${t}`);if(e>15)return da;let n=10**e;return function(r){this._+=r[0];for(let i=1,o=r.length;i<o;++i)this._+=Math.round(arguments[i]*n)/n+r[i]}}function ma(t,e,n,r){return t===n&&e===r}function qf(t){let e=Math.floor(t);if(!(e<=15))return ma;let n=10**e,r=function(i){return Math.round(i*n)};return function(i,o,a,l){return r(i)===r(a)&&r(o)===r(l)}}var Fe=class{constructor(e){this._x0=this._y0=this._x1=this._y1=null,this._="",this._append=e==null?da:Hf(e),this._equal=e==null?ma:qf(e)}moveTo(e,n){this._append`M${this._x0=this._x1=+e},${this._y0=this._y1=+n}`}closePath(){this._x1!==null&&(this._x1=this._x0,this._y1=this._y0,this._append`Z`)}lineTo(e,n){this._append`L${this._x1=+e},${this._y1=+n}`}quadraticCurveTo(e,n,r,i){this._append`Q${+e},${+n},${this._x1=+r},${this._y1=+i}`}bezierCurveTo(e,n,r,i,o,a){this._append`C${+e},${+n},${+r},${+i},${this._x1=+o},${this._y1=+a}`}arcTo(e,n,r,i,o){if(e=+e,n=+n,r=+r,i=+i,o=+o,o<0)throw new Error(`negative radius: ${o}`);let a=this._x1,l=this._y1,c=r-e,u=i-n,h=a-e,p=l-n,f=h*h+p*p;if(this._x1===null)this._append`M${this._x1=e},${this._y1=n}`;else if(f>se)if(!(Math.abs(p*c-u*h)>se)||!o)this._append`L${this._x1=e},${this._y1=n}`;else{let d=r-a,m=i-l,b=c*c+u*u,v=d*d+m*m,y=Math.sqrt(b),g=Math.sqrt(f),T=o*Math.tan((un-Math.acos((b+f-v)/(2*y*g)))/2),M=T/g,R=T/y;Math.abs(M-1)>se&&this._append`L${e+M*h},${n+M*p}`,this._append`A${o},${o},0,0,${+(p*d>h*m)},${this._x1=e+R*c},${this._y1=n+R*u}`}}arc(e,n,r,i,o,a){if(e=+e,n=+n,r=+r,a=!!a,r<0)throw new Error(`negative radius: ${r}`);let l=r*Math.cos(i),c=r*Math.sin(i),u=e+l,h=n+c,p=1^a,f=a?i-o:o-i;if(this._x1===null?this._append`M${u},${h}`:(Math.abs(this._x1-u)>se||Math.abs(this._y1-h)>se)&&this._append`L${u},${h}`,!!r){if(f<0&&(f=f%bi+bi),f>Uf)this._append`A${r},${r},0,1,${p},${e-l},${n-c}A${r},${r},0,1,${p},${this._x1=u},${this._y1=h}`;else if(f>se){let d=e+r*Math.cos(o),m=n+r*Math.sin(o);if(f>=un&&this._equal(u,h,d,m)){f/=2;let b=i+f;this._append`A${r},${r},0,${+(f>=un)},${p},${e+r*Math.cos(b)},${n+r*Math.sin(b)}`}this._append`A${r},${r},0,${+(f>=un)},${p},${this._x1=d},${this._y1=m}`}}}rect(e,n,r,i){this._append`M${this._x0=this._x1=+e},${this._y0=this._y1=+n}h${r=+r}v${+i}h${-r}Z`}toString(){return this._}};function zf(){return new Fe}zf.prototype=Fe.prototype;function K(t){return function(){return t}}var Wf=Math.cos;var wi=Math.sin,De=Math.sqrt,ga=1e-12,cr=Math.PI,i0=cr/2,xa=2*cr;function wa(t){let e=3;return t.digits=function(n){if(!arguments.length)return e;if(n==null)e=null;else{let r=Math.floor(n);if(!(r>=0))throw new RangeError(`invalid digits: ${n}`);e=r}return t},()=>new Fe(e)}var o0=Array.prototype.slice;function ka(t){return typeof t=="object"&&"length"in t?t:Array.from(t)}function Ma(t){this._context=t}Ma.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._point=0},lineEnd:function(){(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line=1-this._line},point:function(t,e){switch(t=+t,e=+e,this._point){case 0:this._point=1,this._line?this._context.lineTo(t,e):this._context.moveTo(t,e);break;case 1:this._point=2;default:this._context.lineTo(t,e);break}}};function Mi(t){return new Ma(t)}function Ta(t){return t[0]}function Sa(t){return t[1]}function Yf(t,e){var n=K(!0),r=null,i=Mi,o=null,a=wa(l);t=typeof t=="function"?t:t===void 0?Ta:K(t),e=typeof e=="function"?e:e===void 0?Sa:K(e);function l(c){var u,h=(c=ka(c)).length,p,f=!1,d;for(r==null&&(o=i(d=a())),u=0;u<=h;++u)!(u<h&&n(p=c[u],u,c))===f&&((f=!f)?o.lineStart():o.lineEnd()),f&&o.point(+t(p,u,c),+e(p,u,c));if(d)return o=null,d+""||null}return l.x=function(c){return arguments.length?(t=typeof c=="function"?c:K(+c),l):t},l.y=function(c){return arguments.length?(e=typeof c=="function"?c:K(+c),l):e},l.defined=function(c){return arguments.length?(n=typeof c=="function"?c:K(!!c),l):n},l.curve=function(c){return arguments.length?(i=c,r!=null&&(o=i(r)),l):i},l.context=function(c){return arguments.length?(c==null?r=o=null:o=i(r=c),l):r},l}function $a(t,e,n){var r=null,i=K(!0),o=null,a=Mi,l=null,c=wa(u);t=typeof t=="function"?t:t===void 0?Ta:K(+t),e=typeof e=="function"?e:K(e===void 0?0:+e),n=typeof n=="function"?n:n===void 0?Sa:K(+n);function u(p){var f,d,m,b=(p=ka(p)).length,v,y=!1,g,T=new Array(b),M=new Array(b);for(o==null&&(l=a(g=c())),f=0;f<=b;++f){if(!(f<b&&i(v=p[f],f,p))===y)if(y=!y)d=f,l.areaStart(),l.lineStart();else{for(l.lineEnd(),l.lineStart(),m=f-1;m>=d;--m)l.point(T[m],M[m]);l.lineEnd(),l.areaEnd()}y&&(T[f]=+t(v,f,p),M[f]=+e(v,f,p),l.point(r?+r(v,f,p):T[f],n?+n(v,f,p):M[f]))}if(g)return l=null,g+""||null}function h(){return Yf().defined(i).curve(a).context(o)}return u.x=function(p){return arguments.length?(t=typeof p=="function"?p:K(+p),r=null,u):t},u.x0=function(p){return arguments.length?(t=typeof p=="function"?p:K(+p),u):t},u.x1=function(p){return arguments.length?(r=p==null?null:typeof p=="function"?p:K(+p),u):r},u.y=function(p){return arguments.length?(e=typeof p=="function"?p:K(+p),n=null,u):e},u.y0=function(p){return arguments.length?(e=typeof p=="function"?p:K(+p),u):e},u.y1=function(p){return arguments.length?(n=p==null?null:typeof p=="function"?p:K(+p),u):n},u.lineX0=u.lineY0=function(){return h().x(t).y(e)},u.lineY1=function(){return h().x(t).y(n)},u.lineX1=function(){return h().x(r).y(e)},u.defined=function(p){return arguments.length?(i=typeof p=="function"?p:K(!!p),u):i},u.curve=function(p){return arguments.length?(a=p,o!=null&&(l=a(o)),u):a},u.context=function(p){return arguments.length?(p==null?o=l=null:l=a(o=p),u):o},u}var s0=jf(Mi);function Ca(t){this._curve=t}Ca.prototype={areaStart:function(){this._curve.areaStart()},areaEnd:function(){this._curve.areaEnd()},lineStart:function(){this._curve.lineStart()},lineEnd:function(){this._curve.lineEnd()},point:function(t,e){this._curve.point(e*Math.sin(t),e*-Math.cos(t))}};function jf(t){function e(n){return new Ca(t(n))}return e._curve=t,e}var a0=De(3);var Bf=De(1/3),l0=Bf*2;var Pa=wi(cr/10)/wi(7*cr/10),u0=wi(xa/10)*Pa,c0=-Wf(xa/10)*Pa;var f0=De(3);var h0=De(3);var p0=De(3)/2,Vf=1/De(12),d0=(Vf/2+1)*3;function Wt(){}function fr(t,e,n){t._context.bezierCurveTo((2*t._x0+t._x1)/3,(2*t._y0+t._y1)/3,(t._x0+2*t._x1)/3,(t._y0+2*t._y1)/3,(t._x0+4*t._x1+e)/6,(t._y0+4*t._y1+n)/6)}function Ti(t){this._context=t}Ti.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._y0=this._y1=NaN,this._point=0},lineEnd:function(){switch(this._point){case 3:fr(this,this._x1,this._y1);case 2:this._context.lineTo(this._x1,this._y1);break}(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line=1-this._line},point:function(t,e){switch(t=+t,e=+e,this._point){case 0:this._point=1,this._line?this._context.lineTo(t,e):this._context.moveTo(t,e);break;case 1:this._point=2;break;case 2:this._point=3,this._context.lineTo((5*this._x0+this._x1)/6,(5*this._y0+this._y1)/6);default:fr(this,t,e);break}this._x0=this._x1,this._x1=t,this._y0=this._y1,this._y1=e}};function Xf(t){this._context=t}Xf.prototype={areaStart:Wt,areaEnd:Wt,lineStart:function(){this._x0=this._x1=this._x2=this._x3=this._x4=this._y0=this._y1=this._y2=this._y3=this._y4=NaN,this._point=0},lineEnd:function(){switch(this._point){case 1:{this._context.moveTo(this._x2,this._y2),this._context.closePath();break}case 2:{this._context.moveTo((this._x2+2*this._x3)/3,(this._y2+2*this._y3)/3),this._context.lineTo((this._x3+2*this._x2)/3,(this._y3+2*this._y2)/3),this._context.closePath();break}case 3:{this.point(this._x2,this._y2),this.point(this._x3,this._y3),this.point(this._x4,this._y4);break}}},point:function(t,e){switch(t=+t,e=+e,this._point){case 0:this._point=1,this._x2=t,this._y2=e;break;case 1:this._point=2,this._x3=t,this._y3=e;break;case 2:this._point=3,this._x4=t,this._y4=e,this._context.moveTo((this._x0+4*this._x1+t)/6,(this._y0+4*this._y1+e)/6);break;default:fr(this,t,e);break}this._x0=this._x1,this._x1=t,this._y0=this._y1,this._y1=e}};function Gf(t){this._context=t}Gf.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._y0=this._y1=NaN,this._point=0},lineEnd:function(){(this._line||this._line!==0&&this._point===3)&&this._context.closePath(),this._line=1-this._line},point:function(t,e){switch(t=+t,e=+e,this._point){case 0:this._point=1;break;case 1:this._point=2;break;case 2:this._point=3;var n=(this._x0+4*this._x1+t)/6,r=(this._y0+4*this._y1+e)/6;this._line?this._context.lineTo(n,r):this._context.moveTo(n,r);break;case 3:this._point=4;default:fr(this,t,e);break}this._x0=this._x1,this._x1=t,this._y0=this._y1,this._y1=e}};function Na(t,e){this._basis=new Ti(t),this._beta=e}Na.prototype={lineStart:function(){this._x=[],this._y=[],this._basis.lineStart()},lineEnd:function(){var t=this._x,e=this._y,n=t.length-1;if(n>0)for(var r=t[0],i=e[0],o=t[n]-r,a=e[n]-i,l=-1,c;++l<=n;)c=l/n,this._basis.point(this._beta*t[l]+(1-this._beta)*(r+c*o),this._beta*e[l]+(1-this._beta)*(i+c*a));this._x=this._y=null,this._basis.lineEnd()},point:function(t,e){this._x.push(+t),this._y.push(+e)}};var m0=(function t(e){function n(r){return e===1?new Ti(r):new Na(r,e)}return n.beta=function(r){return t(+r)},n})(.85);function hr(t,e,n){t._context.bezierCurveTo(t._x1+t._k*(t._x2-t._x0),t._y1+t._k*(t._y2-t._y0),t._x2+t._k*(t._x1-e),t._y2+t._k*(t._y1-n),t._x2,t._y2)}function Si(t,e){this._context=t,this._k=(1-e)/6}Si.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._x2=this._y0=this._y1=this._y2=NaN,this._point=0},lineEnd:function(){switch(this._point){case 2:this._context.lineTo(this._x2,this._y2);break;case 3:hr(this,this._x1,this._y1);break}(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line=1-this._line},point:function(t,e){switch(t=+t,e=+e,this._point){case 0:this._point=1,this._line?this._context.lineTo(t,e):this._context.moveTo(t,e);break;case 1:this._point=2,this._x1=t,this._y1=e;break;case 2:this._point=3;default:hr(this,t,e);break}this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=e}};var g0=(function t(e){function n(r){return new Si(r,e)}return n.tension=function(r){return t(+r)},n})(0);function $i(t,e){this._context=t,this._k=(1-e)/6}$i.prototype={areaStart:Wt,areaEnd:Wt,lineStart:function(){this._x0=this._x1=this._x2=this._x3=this._x4=this._x5=this._y0=this._y1=this._y2=this._y3=this._y4=this._y5=NaN,this._point=0},lineEnd:function(){switch(this._point){case 1:{this._context.moveTo(this._x3,this._y3),this._context.closePath();break}case 2:{this._context.lineTo(this._x3,this._y3),this._context.closePath();break}case 3:{this.point(this._x3,this._y3),this.point(this._x4,this._y4),this.point(this._x5,this._y5);break}}},point:function(t,e){switch(t=+t,e=+e,this._point){case 0:this._point=1,this._x3=t,this._y3=e;break;case 1:this._point=2,this._context.moveTo(this._x4=t,this._y4=e);break;case 2:this._point=3,this._x5=t,this._y5=e;break;default:hr(this,t,e);break}this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=e}};var _0=(function t(e){function n(r){return new $i(r,e)}return n.tension=function(r){return t(+r)},n})(0);function Ci(t,e){this._context=t,this._k=(1-e)/6}Ci.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._x2=this._y0=this._y1=this._y2=NaN,this._point=0},lineEnd:function(){(this._line||this._line!==0&&this._point===3)&&this._context.closePath(),this._line=1-this._line},point:function(t,e){switch(t=+t,e=+e,this._point){case 0:this._point=1;break;case 1:this._point=2;break;case 2:this._point=3,this._line?this._context.lineTo(this._x2,this._y2):this._context.moveTo(this._x2,this._y2);break;case 3:this._point=4;default:hr(this,t,e);break}this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=e}};var v0=(function t(e){function n(r){return new Ci(r,e)}return n.tension=function(r){return t(+r)},n})(0);function Pi(t,e,n){var r=t._x1,i=t._y1,o=t._x2,a=t._y2;if(t._l01_a>ga){var l=2*t._l01_2a+3*t._l01_a*t._l12_a+t._l12_2a,c=3*t._l01_a*(t._l01_a+t._l12_a);r=(r*l-t._x0*t._l12_2a+t._x2*t._l01_2a)/c,i=(i*l-t._y0*t._l12_2a+t._y2*t._l01_2a)/c}if(t._l23_a>ga){var u=2*t._l23_2a+3*t._l23_a*t._l12_a+t._l12_2a,h=3*t._l23_a*(t._l23_a+t._l12_a);o=(o*u+t._x1*t._l23_2a-e*t._l12_2a)/h,a=(a*u+t._y1*t._l23_2a-n*t._l12_2a)/h}t._context.bezierCurveTo(r,i,o,a,t._x2,t._y2)}function Aa(t,e){this._context=t,this._alpha=e}Aa.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._x2=this._y0=this._y1=this._y2=NaN,this._l01_a=this._l12_a=this._l23_a=this._l01_2a=this._l12_2a=this._l23_2a=this._point=0},lineEnd:function(){switch(this._point){case 2:this._context.lineTo(this._x2,this._y2);break;case 3:this.point(this._x2,this._y2);break}(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line=1-this._line},point:function(t,e){if(t=+t,e=+e,this._point){var n=this._x2-t,r=this._y2-e;this._l23_a=Math.sqrt(this._l23_2a=Math.pow(n*n+r*r,this._alpha))}switch(this._point){case 0:this._point=1,this._line?this._context.lineTo(t,e):this._context.moveTo(t,e);break;case 1:this._point=2;break;case 2:this._point=3;default:Pi(this,t,e);break}this._l01_a=this._l12_a,this._l12_a=this._l23_a,this._l01_2a=this._l12_2a,this._l12_2a=this._l23_2a,this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=e}};var y0=(function t(e){function n(r){return e?new Aa(r,e):new Si(r,0)}return n.alpha=function(r){return t(+r)},n})(.5);function Ra(t,e){this._context=t,this._alpha=e}Ra.prototype={areaStart:Wt,areaEnd:Wt,lineStart:function(){this._x0=this._x1=this._x2=this._x3=this._x4=this._x5=this._y0=this._y1=this._y2=this._y3=this._y4=this._y5=NaN,this._l01_a=this._l12_a=this._l23_a=this._l01_2a=this._l12_2a=this._l23_2a=this._point=0},lineEnd:function(){switch(this._point){case 1:{this._context.moveTo(this._x3,this._y3),this._context.closePath();break}case 2:{this._context.lineTo(this._x3,this._y3),this._context.closePath();break}case 3:{this.point(this._x3,this._y3),this.point(this._x4,this._y4),this.point(this._x5,this._y5);break}}},point:function(t,e){if(t=+t,e=+e,this._point){var n=this._x2-t,r=this._y2-e;this._l23_a=Math.sqrt(this._l23_2a=Math.pow(n*n+r*r,this._alpha))}switch(this._point){case 0:this._point=1,this._x3=t,this._y3=e;break;case 1:this._point=2,this._context.moveTo(this._x4=t,this._y4=e);break;case 2:this._point=3,this._x5=t,this._y5=e;break;default:Pi(this,t,e);break}this._l01_a=this._l12_a,this._l12_a=this._l23_a,this._l01_2a=this._l12_2a,this._l12_2a=this._l23_2a,this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=e}};var b0=(function t(e){function n(r){return e?new Ra(r,e):new $i(r,0)}return n.alpha=function(r){return t(+r)},n})(.5);function Ea(t,e){this._context=t,this._alpha=e}Ea.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._x2=this._y0=this._y1=this._y2=NaN,this._l01_a=this._l12_a=this._l23_a=this._l01_2a=this._l12_2a=this._l23_2a=this._point=0},lineEnd:function(){(this._line||this._line!==0&&this._point===3)&&this._context.closePath(),this._line=1-this._line},point:function(t,e){if(t=+t,e=+e,this._point){var n=this._x2-t,r=this._y2-e;this._l23_a=Math.sqrt(this._l23_2a=Math.pow(n*n+r*r,this._alpha))}switch(this._point){case 0:this._point=1;break;case 1:this._point=2;break;case 2:this._point=3,this._line?this._context.lineTo(this._x2,this._y2):this._context.moveTo(this._x2,this._y2);break;case 3:this._point=4;default:Pi(this,t,e);break}this._l01_a=this._l12_a,this._l12_a=this._l23_a,this._l01_2a=this._l12_2a,this._l12_2a=this._l23_2a,this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=e}};var x0=(function t(e){function n(r){return e?new Ea(r,e):new Ci(r,0)}return n.alpha=function(r){return t(+r)},n})(.5);function Kf(t){this._context=t}Kf.prototype={areaStart:Wt,areaEnd:Wt,lineStart:function(){this._point=0},lineEnd:function(){this._point&&this._context.closePath()},point:function(t,e){t=+t,e=+e,this._point?this._context.lineTo(t,e):(this._point=1,this._context.moveTo(t,e))}};function _a(t){return t<0?-1:1}function va(t,e,n){var r=t._x1-t._x0,i=e-t._x1,o=(t._y1-t._y0)/(r||i<0&&-0),a=(n-t._y1)/(i||r<0&&-0),l=(o*i+a*r)/(r+i);return(_a(o)+_a(a))*Math.min(Math.abs(o),Math.abs(a),.5*Math.abs(l))||0}function ya(t,e){var n=t._x1-t._x0;return n?(3*(t._y1-t._y0)/n-e)/2:e}function xi(t,e,n){var r=t._x0,i=t._y0,o=t._x1,a=t._y1,l=(o-r)/3;t._context.bezierCurveTo(r+l,i+l*e,o-l,a-l*n,o,a)}function ki(t){this._context=t}ki.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._y0=this._y1=this._t0=NaN,this._point=0},lineEnd:function(){switch(this._point){case 2:this._context.lineTo(this._x1,this._y1);break;case 3:xi(this,this._t0,ya(this,this._t0));break}(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line=1-this._line},point:function(t,e){var n=NaN;if(t=+t,e=+e,!(t===this._x1&&e===this._y1)){switch(this._point){case 0:this._point=1,this._line?this._context.lineTo(t,e):this._context.moveTo(t,e);break;case 1:this._point=2;break;case 2:this._point=3,xi(this,ya(this,n=va(this,t,e)),n);break;default:xi(this,this._t0,n=va(this,t,e));break}this._x0=this._x1,this._x1=t,this._y0=this._y1,this._y1=e,this._t0=n}}};function Zf(t){this._context=new Oa(t)}(Zf.prototype=Object.create(ki.prototype)).point=function(t,e){ki.prototype.point.call(this,e,t)};function Oa(t){this._context=t}Oa.prototype={moveTo:function(t,e){this._context.moveTo(e,t)},closePath:function(){this._context.closePath()},lineTo:function(t,e){this._context.lineTo(e,t)},bezierCurveTo:function(t,e,n,r,i,o){this._context.bezierCurveTo(e,t,r,n,o,i)}};function Qf(t){this._context=t}Qf.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x=[],this._y=[]},lineEnd:function(){var t=this._x,e=this._y,n=t.length;if(n)if(this._line?this._context.lineTo(t[0],e[0]):this._context.moveTo(t[0],e[0]),n===2)this._context.lineTo(t[1],e[1]);else for(var r=ba(t),i=ba(e),o=0,a=1;a<n;++o,++a)this._context.bezierCurveTo(r[0][o],i[0][o],r[1][o],i[1][o],t[a],e[a]);(this._line||this._line!==0&&n===1)&&this._context.closePath(),this._line=1-this._line,this._x=this._y=null},point:function(t,e){this._x.push(+t),this._y.push(+e)}};function ba(t){var e,n=t.length-1,r,i=new Array(n),o=new Array(n),a=new Array(n);for(i[0]=0,o[0]=2,a[0]=t[0]+2*t[1],e=1;e<n-1;++e)i[e]=1,o[e]=4,a[e]=4*t[e]+2*t[e+1];for(i[n-1]=2,o[n-1]=7,a[n-1]=8*t[n-1]+t[n],e=1;e<n;++e)r=i[e]/o[e-1],o[e]-=r,a[e]-=r*a[e-1];for(i[n-1]=a[n-1]/o[n-1],e=n-2;e>=0;--e)i[e]=(a[e]-i[e+1])/o[e];for(o[n-1]=(t[n]+i[n-1])/2,e=0;e<n-1;++e)o[e]=2*t[e+1]-i[e+1];return[i,o]}function Fa(t,e){this._context=t,this._t=e}Fa.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x=this._y=NaN,this._point=0},lineEnd:function(){0<this._t&&this._t<1&&this._point===2&&this._context.lineTo(this._x,this._y),(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line>=0&&(this._t=1-this._t,this._line=1-this._line)},point:function(t,e){switch(t=+t,e=+e,this._point){case 0:this._point=1,this._line?this._context.lineTo(t,e):this._context.moveTo(t,e);break;case 1:this._point=2;default:{if(this._t<=0)this._context.lineTo(this._x,e),this._context.lineTo(t,e);else{var n=this._x*(1-this._t)+t*this._t;this._context.lineTo(n,this._y),this._context.lineTo(n,e)}break}}this._x=t,this._y=e}};function Da(t){return new Fa(t,1)}var La=1e3,Jf=9,cn=1e15,Ni=t=>t.reduce((e,n)=>e+n,0);function th(t,e){let n=t.filter((r,i)=>r.standings[e]!==t[i-1]?.standings[e]);return n.map((r,i)=>({standing:r.standings[e]??"",from:r.at_us,until:n[i+1]?.at_us??cn}))}function eh({site:t,timeline:e,from:n,until:r,end:i,lanes:o}){let a=oe([n,r],[0,La]).clamp(!0),l=v=>a(Math.min(v,i)),c=(v,y)=>({left:`${l(v)/10}%`,width:`${(l(y)-l(v))/10}%`}),u=Math.max(1,Ni(t.phones.map(v=>v.count))),p=e.moments[0]?.standings.includes("absent")?e.moments.findIndex(v=>Ni(v.phones)>0):0,f=e.moments.at(-1),d=f?[...e.moments.slice(p),{...f,at_us:cn}]:[],m=(v,y)=>100-100*Ni(v.phones.slice(0,y))/u,b=(v,y)=>$a().curve(Da).x(g=>l(g.at_us)).y0(g=>m(g,v)).y1(y)(d)??"";return s(L,{children:[s("svg",{viewBox:`0 0 ${La} 100`,preserveAspectRatio:"none","aria-hidden":"true",children:[f?.phones.map((v,y)=>s("path",{fill:kt(y),d:b(y,g=>m(g,y+1))},y)),s("path",{fill:"var(--fail)",d:b(1/0,v=>100*(v.absent??0)/u)})]}),o&&t.processes.map((v,y)=>v.kind!=="recorder"&&s("div",{class:"lane",children:th(e.moments,y).map(g=>g.standing!=="absent"&&l(g.until)>l(g.from)&&s("i",{class:Ut(g.standing),style:c(g.from,g.until),title:`${v.name}: ${g.standing}`,children:l(g.until)-l(g.from)>40&&g.standing},g.from))},v.name)),e.faults.filter(v=>v.from_us<=r&&(v.until_us??cn)>=n).map((v,y,g)=>s("div",{children:[s("div",{class:"band",style:c(v.from_us,v.until_us??cn)}),s("b",{class:"flag",style:c(v.from_us,g[y+1]?.from_us??cn),title:v.text,children:v.text})]},y))]})}function pr({site:t,frame:e,playback:n,lanes:r,window:[i,o],seek:a}){let l=n.timeline.value,c=Math.min(n.head.value?.read_us??0,o),u=Math.min((o-i)/100,U/5),h=2**Math.floor(Math.log2(u)),p=ft(()=>s(eh,{site:t,timeline:l,from:i,until:o,end:c,lanes:r}),[l,r,...[i,o,c].map(y=>Math.floor(y/h))]),f=n.at.value??e.at_us,d=y=>({left:`${100*(y-i)/(o-i)}%`}),m=e.wall_us-e.at_us,b=pa([(i+m)/1e3,(o+m)/1e3],[0,1]).ticks(innerWidth>700&&!tt.value.other?7:2),v=y=>{let g=y.currentTarget.getBoundingClientRect();y.type==="pointerdown"&&y.currentTarget.setPointerCapture(y.pointerId),y.currentTarget.hasPointerCapture(y.pointerId)&&a(oe([g.left,g.right],[i,o]).clamp(!0)(y.clientX))};return s("div",{class:`chart ${t.processes.length>Jf?"thin":""}`,children:[s("div",{class:"names",children:[s("span",{children:"phones"}),r&&t.processes.map((y,g)=>y.kind!=="recorder"&&s("span",{children:[y.name,s("i",{style:{background:y.kind==="node"?kt(g):void 0}})]},y.name))]}),s("div",{class:"plot",role:"slider",tabIndex:0,"aria-label":"Time","aria-valuemin":i,"aria-valuemax":o,"aria-valuenow":f,"aria-busy":f!==e.at_us,"aria-valuetext":wt(e,f,3),onPointerDown:v,onPointerMove:v,children:[p,f>=i&&f<=o&&s("div",{class:"cursor",style:d(f)}),s("div",{class:"ticks",children:b.map(y=>s("time",{style:d(+y*1e3-m),children:wt(e,+y*1e3-m,o-i<6*U?1:0)},+y))})]})]})}var Ai=()=>et(`${zr.value}`,()=>j("runs")),Le=t=>t.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d).*/,"$1-$2-$3 $4:$5:$6");function nh({watch:t}){let{value:e,error:n}=et("",()=>ht("scenario","list")),r=i=>!i.includes("local")&&!q.value?.cuts&&"this needs rehome up --backend netns";return s("section",{children:[s("h2",{children:["Start one ",s("small",{children:"in the running cluster"})]}),(B()||n)&&s("p",{class:"soft",children:["Nothing can be started here: ",B()||n,"."]}),s("table",{children:s("tbody",{children:[s("tr",{children:[s("td",{children:"Chaos: random faults for one minute"}),s("td",{children:s(V,{playback:null,label:"Run",words:["chaos","--here","--duration","1m"],before:t})})]}),e?.scenarios.map(i=>s("tr",{children:[s("td",{children:i.title}),s("td",{children:s(V,{playback:null,label:"Run",words:["scenario","run",i.name,"--here"],lacks:r(i.backends),before:t})})]},i.name))]})})]})}function Ia({watch:t}){let{value:e,error:n}=Ai(),[r,i]=nt([]),o=a=>i(r.includes(a)?r.filter(l=>l!==a):[...r.slice(-1),a]);return s("div",{class:"halves",children:[s("section",{children:[s("h2",{children:["Recorded runs"," ",r.length===2?s("a",{href:W({view:"compare",run:r[0],other:r[1]}),children:"Compare these two"}):s("small",{children:"tick two to compare them"})]}),s("p",{class:"soft",children:n??(e?.total===0&&"There are none yet. A scenario, chaos and rehome down each leave one.")}),s("table",{class:"runs",children:s("tbody",{children:e?.runs.map(a=>s("tr",{children:[s("td",{children:s("input",{type:"checkbox","aria-label":`Compare ${a.run}`,checked:r.includes(a.run),onChange:()=>o(a.run)})}),s("td",{children:[s("span",{class:`pill ${a.verdict??"neutral"}`,children:a.verdict??"no verdict"})," ",s("a",{href:W({run:a.run}),children:s("b",{children:a.scenario||(a.verdict?"by hand":a.run)})})," ",a.site&&`on ${a.site}`," ",s("small",{children:Le(a.run)}),a.ending?s(ye,{ending:a.ending,run:a.run}):s("p",{class:"soft",children:a.summary})]}),s("td",{children:a.verdict&&s("a",{href:ve("report",{run:a.run}),target:"_blank",rel:"noreferrer",children:"report"})})]},a.run))})}),e&&e.total>e.runs.length&&s("p",{class:"soft",children:["These are the newest ",e.runs.length," of ",e.total,"."]})]}),!q.value?.simulated&&s(nh,{watch:t})]})}var rh={detect_ms:"noticed",last_rehome_ms:"idle phones moved",elect_ms:"new leader",pg_active_ms:"PG active"},fn=t=>t.fault.value?.from_us??t.head.value?.begin_us??0;function ih({playback:t,lead:e,run:n}){let[r,i]=[t.site.value,t.frame.value];if(!r||!i)return s("section",{children:t.trouble.value});let o=fn(t)-fn(e),a=i.at_us-fn(t),[l,c]=e.window.value,u=p=>e.pauseAt(p-o),h=Object.entries(rh).flatMap(([p,f])=>{let d=n?.timings?.[p];return typeof d=="number"?`${f} ${O(d*1e3)}`:[]});return s("section",{children:[s("h2",{children:[n?.scenario||r.name," ",s("span",{class:`pill ${n?.verdict}`,children:n?.verdict}),s("small",{children:[O(Math.abs(a))," ",a<0?"before":"after"," ",t.fault.value?"the fault":"the start"]})]}),s("p",{class:"soft",children:[Le(t.run??""),...h].join(" \xB7 ")}),s(pr,{site:r,frame:i,playback:t,lanes:!1,window:[l+o,c+o],seek:u}),s("div",{class:"both",children:[s(Un,{site:r,frame:i}),s(xe,{items:i.news,frame:i,seek:u})]})]})}function Ua({playback:t,other:e}){let n=qn(e),r=Ai().value?.runs,i=fn(t),o=(t.at.value??t.head.value?.at_us??0)-i+fn(n),a=(t.head.value?.read_us??0)>=i;return ot(()=>{t.pauseAt(i),t.zoom((t.site.value?.profile==="lab"?10:300)*U)},[i,a]),ot(()=>n.seek(o),[o,n.head.value]),s("div",{class:"halves even",children:[t,n].map((l,c)=>s(ih,{playback:l,lead:t,run:r?.find(u=>u.run===l.run)},c))})}var oh=5*U,dr=$({});function Ha({playback:t}){let e=qr(t);return s("select",{"aria-label":"Lessons",value:"",onChange:n=>{let r=n.currentTarget.value;n.currentTarget.value="",n.currentTarget.blur(),Ln(t,r==="-"?"":r)},children:[s("option",{value:"",hidden:!0,children:"Lessons"}),e?.lessons.map(n=>s("option",{value:n.name,children:[n.number,". ",n.title,n.policy&&`: ${n.policy}`]},n.name)),s("option",{value:"-",children:"Start again"})]})}function sh({step:t}){let e=dr.value[t.text],n=r=>e?r===t.answer?"pass":r===e?"fail":"":"";return s("p",{class:"choices",children:[t.choices?.map(r=>s("button",{type:"button",class:n(r),onClick:()=>{dr.value={...dr.value,[t.text]:e??r}},children:r},r)),e&&s("b",{children:[e===t.answer?"Right.":`The answer is \u201C${t.answer}\u201D.`," Go on to see why."]})]})}function ah({rows:t}){return s("table",{class:"comparison",children:[s("thead",{children:s("tr",{children:[s("th",{children:"the same cut"}),s("th",{children:"refuse"}),s("th",{children:"islands"})]})}),s("tbody",{children:t.map(e=>s("tr",{children:[s("td",{children:e.what}),s("td",{children:e.refuse}),s("td",{children:e.islands})]},e.what))})]})}function lh(t,e){if(t.playing.peek())return t.pauseAt(e.at_us);let n=Number(((e.at_us-t.now)/oh).toPrecision(1));t.speed.value=Math.max(t.slow,n),t.playing.value=!0}function uh({playback:t,simulation:e}){let n=e?.lessons.findIndex(i=>i.name===e.scenario)??-1,r=n>=0&&t.drives&&e?.lessons[n+1];return s(L,{children:[(J||t.drives)&&s("a",{class:"button",href:W({view:"verdict"}),children:"Verdict"}),r&&s("button",{type:"button",class:"primary",onClick:()=>Ln(t,r.name),children:r.part>0?`Again under ${r.policy}`:"Next lesson"})]})}function ch({playback:t,simulation:e,title:n}){let r=e.lessons.some(i=>i.name===e.scenario);return s("aside",{class:"lesson",children:[s("p",{children:["You have taken over from the lesson ",s("b",{children:n}),". Click a node or a message to act, and Play or step to let time pass."]}),s("button",{type:"button",onClick:()=>Ln(t,r?e.scenario:""),children:"Start the lesson again"})]})}function qa({site:t,frame:e,playback:n}){let r=qr(n);if(!t.lesson)return null;let{title:i,steps:o}=t.lesson,a=n.at.value??e.at_us,l=Math.max(0,o.findLastIndex(f=>f.at_us<=a)),c=o[l],[u,h]=[o.findLast(f=>f.at_us<a),o.find(f=>f.at_us>a)];if(!c)return null;if(r?.actions&&!h&&a>c.at_us)return s(ch,{playback:n,simulation:r,title:i});let p=c.choices&&!dr.value[c.text];return s("aside",{class:"lesson",children:[s("div",{class:a===c.at_us?"":"passed","aria-live":"polite",children:[s("p",{children:[s("b",{children:[i,", ",l+1," of ",o.length,"."]})," ",c.text]}),c.choices&&s(sh,{step:c}),!h&&n.drives&&r?.comparison&&s(ah,{rows:r.comparison})]}),s("span",{class:"actions",children:[n.drives&&h&&s("button",{type:"button",title:"End the lesson here, and go on by hand",onClick:()=>be(n,{step:"end"}),children:"Take over"}),s("button",{type:"button",disabled:!u,onClick:()=>u&&n.pauseAt(u.at_us),children:"Back"}),h?s("button",{type:"button",class:p?"":"primary",onClick:()=>lh(n,h),children:n.playing.value?"Skip":"Next"}):s(uh,{playback:n,simulation:r})]})]})}var fh=t=>t.type==="append"&&t.fields.entries===0,Ri=t=>t.type.includes("vote"),hh=t=>t.fields.granted===0||!!t.fields.rejected;function ae(t){return hh(t)?"refusal":Ri(t)?t.fields.granted?"granted":"ballot":t.type==="append_result"?"acknowledgement":fh(t)?"heartbeat":"data"}var le=t=>`${t.from} to ${t.to}: ${t.text}`;function Ie(t,e){if(!t.due_us)return .45;let n=Math.min(e,t.dropped_us??e),r=o=>(o-t.sent_us)/((t.due_us??0)-t.sent_us);if(!t.delayed_us||!t.delayed_until_us)return r(n);let i=Math.min(r(Math.min(n,t.delayed_us)),.95);return i+(1-i)*Math.max(0,n-t.delayed_us)/(t.delayed_until_us-t.delayed_us)}var Ue=(t,e)=>!!t.due_us&&t.sent_us<=e&&!(t.dropped_us&&t.dropped_us<=e)&&Ie(t,e)<1,mr=t=>t.dropped_us??(t.number&&!t.due_us?t.sent_us:void 0);function gr(t,e){return t.received_us&&t.received_us<=e?"received":t.dropped_us&&t.dropped_us<=e?"dropped":t.due_us?Ue(t,e)?t.delayed_us&&t.delayed_us<=e?"delayed":"in flight":"not received":"held up by a cut"}var za=[0,1,2,3,5,6,7,8],lt=$({});function ph(t,e,n){return t==="down"||t==="hung"||t==="absent"?t:e.member!=="voter"?e.member:e.state==="candidate"&&n.pre_vote?"pre-vote":e.state}function _r(t){return t.raft.nodes.flatMap((e,n)=>{let r=t.processes[n];if(!r?.raft)return[];let i=t.faults.some(c=>c.kind==="unplug"&&c.sides[0].includes(r.name)),a=r.standing==="unreachable"&&!i&&!e.timer_from_us?r.standing:ph(r.standing,r.raft,e),l=Ut(a==="pre-vote"?"candidate":a);return{...e,name:r.name,raft:r.raft,role:a,tone:l,stopped:dt(a)||a==="absent",isolated:i}})}var Wa=t=>t.filter(e=>e.role==="leader").sort((e,n)=>n.raft.term-e.raft.term)[0],vr=(t,e)=>t&&e>=t.first?t.terms.find(([n])=>e<=n)?.[1]:void 0,hn=t=>kt(za[t%za.length]??0);var dh={append:"AppendEntries",append_result:"AppendEntries result",pre_vote:"RequestVote, as a pre-vote",pre_vote_result:"RequestVote result, for a pre-vote",vote:"RequestVote",vote_result:"RequestVote result",snapshot:"InstallSnapshot",timeout_now:"TimeoutNow"},mh={prev:"prevLogIndex",prev_term:"prevLogTerm",commit:"leaderCommit",last:"lastLogIndex",last_term:"lastLogTerm",granted:"voteGranted",rejected:"rejectedIndex"},gh={last:"lastIncludedIndex",last_term:"lastIncludedTerm"};function Ya(){return s("button",{type:"button","aria-label":"Close",onClick:()=>{lt.value={}},children:"\u2715"})}function _h({site:t,playback:e,node:n}){let{name:r}=n,i=t.processes.find(f=>f.name===r);if(!i)return null;let o=n.raft.member==="spare",a=n.stopped&&`${r} is ${n.role}`,l=a||o&&`${r} is a spare`,c=(n.role==="leader"||n.role==="standby")&&`a ${n.role} has no election timer`,u=!q.value?.cuts&&"this needs rehome up --backend netns",h=`${t.phones[0]?.number}`,p=(f,d,m)=>s(V,{playback:e,label:f,words:d,lacks:m});return s(L,{children:[s("div",{class:"actions",children:[p("Kill",["kill",r,"--how","crash","--no-wait"],n.role==="down"&&a),p(n.isolated&&!n.stopped?"Reconnect":"Restart",["start",r,"--no-wait"],Vr(i,e.present)),p("Isolate",["kill",r,"--how","unplug","--no-wait"],u||a||n.isolated&&`${r} is isolated`),p("Time out",["raft","timeout",r],l||c),p("Write",["forward",h,"off","--node",r,"--no-wait"],l),p("Snapshot",["raft","snapshot",r,"--no-wait"],l),p(o?"Add":"Remove",["raft",o?"add":"remove",r,"--no-wait"],o&&a)]}),s(Xr,{playback:e,member:i,others:t.processes.filter(f=>f!==i&&f.kind==="node")},r)]})}function vh({site:t,frame:e,playback:n,message:r}){let i=t.election_timeout_us,o=[i/5,i,3*i],[a,l]=nt(o[0]??0),c=r.type==="snapshot"?gh:mh,u=(h,p,f)=>s("button",{type:"button",class:"simulated",disabled:!Ue(r,e.at_us),onClick:()=>be(n,{step:p,message:r.number??0,...f&&{by:`${f/1e3}ms`}}),children:h});return s(L,{children:[s("p",{children:[s("b",{children:dh[r.type]}),", ",gr(r,e.at_us),r.copy_of&&", a copy"]}),s("p",{class:"fields",children:Object.entries({term:r.term,...r.fields}).map(([h,p])=>s("code",{children:[c[h]??h," ",s("b",{children:h==="granted"?`${p===1}`:p})]},h))}),n.drives&&s("div",{class:"actions",children:[u("Drop","drop"),u("Delay","delay",a),u("Duplicate","duplicate",a),s("select",{"aria-label":"The delay",value:a,onChange:h=>l(+h.currentTarget.value),children:o.map(h=>s("option",{value:h,children:["by ",O(h)]},h))})]})]})}function ja({playback:t,frame:e}){let n=(t.head.value?.at_us??0)-e.at_us;return!t.drives||n<=0?null:s("small",{class:"soft",children:["An action here discards the ",O(n)," after this moment."]})}function Va(t){let{frame:e,playback:n}=t,r=n.messages.value.find(o=>o.number===lt.value.message&&o.sent_us<=e.at_us),i=_r(n.present??e).find(o=>o.name===lt.value.node);return r?s("div",{class:"hands",children:[s("h2",{children:[le(r)," ",s(Ya,{})]}),s(vh,{...t,message:r}),s(ja,{...t})]}):i?s("div",{class:"hands",children:[s("h2",{children:[i.name," ",s("span",{class:`pill ${i.tone}`,children:i.role})," ",s(Ya,{})]}),B()?s("p",{class:"soft",children:["Nothing can be changed here: ",B(),"."]}):s(_h,{...t,node:i}),s(ja,{...t})]}):s("div",{class:"hands soft",children:[!B()&&s("p",{children:"Click a node to kill it, time it out, or write through it."}),n.traced.value&&s("p",{children:["Click a message to read it",n.drives&&", and to drop, delay or duplicate it",". The ring around a node is its election timer."]})]})}var Ba=t=>["heartbeat","acknowledgement"].includes(ae(t))||t.type.startsWith("pre_");function Xa({frame:t,playback:e}){let n=e.messages.value.filter(r=>Ue(r,t.at_us)).sort((r,i)=>Number(Ba(r))-Number(Ba(i)));return s("ul",{class:"in-flight","aria-label":"Messages in flight",children:[n.map(r=>s("li",{children:s("button",{type:"button",class:ae(r),"aria-pressed":lt.value.message===r.number,onClick:()=>{e.pauseAt(t.at_us),lt.value={message:r.number}},children:le(r)})},r.number)),n.length===0&&s("li",{class:"soft",children:"No message is in flight."})]})}function He(){let t=me(null),[e,n]=nt({width:0,height:0});return de(()=>{let r=()=>n({width:t.current?.clientWidth??0,height:t.current?.clientHeight??0}),i=new ResizeObserver(r);return r(),t.current&&i.observe(t.current),()=>i.disconnect()},[]),{ref:t,...e}}var[yh,bh]=[112,25],xh=2,wh={committed:"committed",stored:"on its disk, not known to be committed",unstored:"not on its disk yet",compacted:"only in its snapshot"},Ei=t=>t.log?.last??Math.max(t.raft.stored??0,t.raft.applied),Oi=t=>t.raft.committed??t.raft.applied;function Ga(t,e){if(!(e>Ei(t)))return e<=t.compacted?"compacted":e<=Oi(t)?"committed":e<=(t.raft.stored??0)?"stored":"unstored"}function kh(t,e,n){let r=new Set,i=()=>r.size+[...r].filter(l=>l<e&&!r.has(l+1)).length,o=l=>{l<1||l>e||r.has(l)||(r.add(l),i()>t&&r.delete(l))};for(let l of[e,...n,e-1,...n.flatMap(c=>[c-1,c+1])])o(l);for(let l=e;l>e-t;l--)o(l);return[...r].sort((l,c)=>l-c).flatMap(l=>l<e&&!r.has(l+1)?[l,null]:l)}function Ka(t,e,n){let r=Ga(e,n),i=vr(e.log,n);if(!r)return`${e.name} has no entry ${n}`;let o=t.entries[`${n}/${i}`],a=o?.kind==="barrier"?"a barrier, which changes nothing":o?.text,l=`Entry ${n}${i?` of term ${i}`:""} at ${e.name}, ${wh[r]}`;return a?`${l}: ${a}`:l}function Mh({view:t,node:e,index:n,progress:r,ghosts:i,point:o}){let a=Ga(e,n),l=vr(e.log,n),c=i&&vr(e.dropped,n),u=[n===t.conflict_at&&"conflict",n===t.differs_at&&"differs",n===Oi(e)&&"commit"];return s("td",{class:u.filter(Boolean).join(" "),title:Ka(t,e,n),onPointerEnter:o,children:[s("i",{class:a??"absent",style:{color:l&&hn(l)},children:s("b",{children:a&&l})}),c&&s("del",{style:{background:hn(c)},title:`overwritten: entry ${n} of term ${c}`,children:c}),s("small",{children:[r?.match===n&&"\u25B2",r?.next===n&&"\u25B7"]})]})}function Th({nodes:t}){return s("p",{class:"key cells",children:[s("span",{children:[s("i",{class:"committed"})," known to be committed"]}),s("span",{children:[s("i",{class:"stored"})," on its disk"]}),s("span",{children:[s("i",{class:"unstored"})," not on it yet"]}),s("span",{children:[s("i",{class:"compacted"})," in its snapshot"]}),s("span",{children:[s("b",{children:"\u258C"}),"commit index"]}),s("span",{children:"\u25B2 match, \u25B7 next index"}),s("span",{children:[s("i",{class:"differs"})," first difference"]}),s("span",{children:[s("i",{class:"conflict"})," conflict"]}),t.every(e=>!e.log)&&s("span",{children:"This run has not recorded the terms of entries."})]})}function Za({site:t,frame:e,nodes:n}){let{ref:r,width:i}=He(),[o,a]=nt(),l=e.raft,c=Wa(n),u=g=>e.at_us-(g.dropped_us??-1/0)<xh*t.election_timeout_us,h=Math.max(...n.map(Ei))+1,p=`${h}`.length,f=Math.max(bh,7*p+4),d=Math.max(yh,13*p+72),m=[l.conflict_at,l.differs_at,...n.filter(u).map(g=>g.dropped.first)],b=kh(Math.floor((i-d)/f),h,m.flatMap(g=>g??[])),v=o&&n[o[0]],y=l.registration&&!l.registration.answered_us?l.registration.index:null;return s("section",{class:`logs ${n.length>6?"many":""}`,children:[s("h2",{children:["The logs"," ",s("small",{class:"pointed",children:v?Ka(l,v,o[1]):"each cell shows its term; point at one to read it"})]}),s("div",{ref:r,children:s("table",{class:"log cells",style:{width:`${d+b.length*f}px`},children:[s("thead",{children:s("tr",{children:[s("th",{style:{width:`${d}px`},children:"index"}),b.map((g,T)=>s("th",{class:g&&g===y?"waits":"",children:g??"\u2026"},T))]})}),s("tbody",{children:n.map((g,T)=>s("tr",{class:g.stopped||g.role==="spare"?"aside":"",children:[s("th",{children:[s("b",{children:g.name})," ",s("span",{class:g.tone,children:g.role}),s("small",{children:["commit ",Oi(g),", last ",Ei(g)]})]}),b.map((M,R)=>M===null?s("td",{},`gap ${R}`):s(Mh,{view:l,node:g,index:M,progress:c?.followers[g.name],ghosts:u(g),point:()=>a([T,M])},M))]},g.name))})]})}),s(Th,{nodes:n})]})}function Sh(t,e){if(t.provisional)return[[!0,`Phone ${t.phone} asks ${t.node}`],[!0,`${t.node} has no quorum, and answers without a commit`]];let n=Math.floor(e/2)+1,r=t.term&&!t.committed_us?` (${t.holders.length} of ${e})`:"";return[[!0,`Phone ${t.phone} asks ${t.node}`],[!!t.index,`The leader appends its entry${t.index?`, ${t.index}`:""}`],[!!t.committed_us||t.holders.length>=n,`A majority stores that${r}`],[!!t.committed_us,"The leader commits it"]]}function $h({registration:t,now:e}){return t.answered_us?t.refused?s("li",{class:"refused",children:["Refused: ",t.refused]}):s("li",{class:"done",children:[t.provisional?"Provisionally registered":"Registered",", after ",O(t.answered_us-t.asked_us)]}):s("li",{class:"waits",children:["The phone has waited ",O(e-t.asked_us)]})}function Qa({site:t,frame:e,playback:n,nodes:r}){let{registration:i}=e.raft,o=r.filter(l=>l.raft.member==="voter").length,a=i?Sh(i,o):[];return s("section",{class:"phone",children:[s("h2",{children:["Meanwhile, a phone",!B()&&s(V,{playback:n,label:"Register",words:["phone",`${t.phones[0]?.number}`,"register"]})]}),i?s("ol",{children:[a.map(([l,c],u)=>s("li",{class:l?"done":"",children:c},u)),s($h,{registration:i,now:e.at_us})]}):s("p",{class:"soft",children:"No phone has asked yet."})]})}var[yr,Ch,Ph]=[400,290,420],Ja=6,Nh=.08;function Ah(t,e,n,r){let i=2*Math.PI*t/e,[o,a]=[yr/2-n-12,r/2-n-14],l=e<=5?a/(e===3?4:14):0;return[yr/2+o*Math.sin(i),r/2-7+l-a*Math.cos(i)]}function Rh([t,e],[n,r],i,o){let a=Math.hypot(n-t,r-e),[l,c]=[(n-t)/a,(r-e)/a],u=i+o*(a-2*i);return[t+l*u-c*Ja,e+c*u+l*Ja]}var Eh=(t,e)=>({"aria-pressed":t,role:"button",tabindex:0,onClick:e,onKeyDown:n=>n.key==="Enter"&&e()});function Oh({node:t,at:[e,n],radius:r,now:i}){let{timer_from_us:o,timer_until_us:a}=t,l=o&&a&&!t.stopped?Math.max(0,(a-i)/(a-o)):void 0,c=lt.value.node===t.name,u=r<35,h=t.voted_for===t.name?"itself":t.voted_for,p=h&&`${u?"vote:":"voted for"} ${h}`;return s("g",{class:`node ${t.tone} ${t.role} ${t.isolated?"isolated":""} ${u?"small":""}`,transform:`translate(${e} ${n})`,"aria-label":`${t.name}: ${t.role}, term ${t.raft.term}`,...Eh(c,()=>{lt.value=c?{}:{node:t.name}}),children:[s("circle",{class:"body",r:r-4}),l!==void 0&&s("circle",{class:"timer",r,pathLength:1,"stroke-dasharray":`${l} 1`,transform:"rotate(-90)"}),s("text",{class:"name",y:-r/5,textLength:t.name.length>7?1.45*r:void 0,lengthAdjust:"spacingAndGlyphs",children:t.name}),s("text",{class:"role",y:r/6,children:t.role}),s("text",{class:"term",y:r/2+1,textLength:t.raft.term>99?1.25*r:void 0,lengthAdjust:"spacingAndGlyphs",style:{fill:hn(t.raft.term)},children:["term ",t.raft.term]}),s("text",{class:"vote",y:r+13,children:t.isolated?"isolated":p})]})}function Fh({message:t,at:[e,n],choose:r}){let i=ae(t),o={granted:"\u2713",refusal:"\u2715",ballot:"?"}[i],a=t.type==="append"?(t.fields.prev??0)+1:"\u22EF",l=i==="data"?`${a}`:o,c=Math.max(18,7*(l?.length??0)+4);return s("g",{class:`packet ${i} ${lt.value.message===t.number?"chosen":""}`,transform:`translate(${e} ${n})`,onPointerDown:r,children:[s("title",{children:le(t)}),s("circle",{class:"reach",r:13}),i==="data"?s("rect",{x:-c/2,y:-9,width:c,height:18,rx:4}):s("circle",{r:l?8:5}),s("text",{y:4,children:l})]})}function Dh(t){if(t.kind!=="partition"&&t.kind!=="one_way")return[];let[e,n]=t.sides,r=e.flatMap(i=>n.map(o=>[i,o]));return t.kind==="one_way"?r:[...r,...r.map(([i,o])=>[o,i])]}function tl({site:t,frame:e,playback:n,nodes:r}){let i=e.at_us,o=He(),a=Math.min(Math.max(Ch,yr*o.height/(o.width||1)),Ph),l=r.length>6?32:40,c=new Map(r.map((f,d)=>[f.name,Ah(d,r.length,l,a)])),u=(f,d,m)=>{let[b,v]=[c.get(f),c.get(d)];return b&&v&&Rh(b,v,l,m)},h=n.messages.value,p=h.filter(f=>{let d=i-(mr(f)??1/0);return d>=0&&d<Nh*t.election_timeout_us});return s("div",{class:"ring",ref:o.ref,children:s("svg",{viewBox:`0 0 ${yr} ${a}`,"aria-label":"The nodes and their messages",children:[e.faults.flatMap(Dh).map(([f,d],m)=>{let[b,v]=[u(f,d,0),u(f,d,.45)];return b&&v&&s("path",{class:"severed",d:`M${b}L${v}m-4-4l8 8m0-8l-8 8`},m)}),r.map(f=>s(Oh,{node:f,at:c.get(f.name)??[0,0],radius:l,now:i},f.name)),p.map(f=>{let d=u(f.from,f.to,Ie(f,i));return d&&s("path",{class:"lost",d:`M${d}m-5-5l10 10m0-10l-10 10`},f.number)}),h.map(f=>{let d=Ue(f,i)&&u(f.from,f.to,Ie(f,i));return d&&s(Fh,{message:f,at:d,choose:()=>{n.pauseAt(i),lt.value={message:f.number}}},f.number)})]})})}var[Fi,br,xr]=[50,8,16],Lh=4;function Ih({site:t,frame:e,playback:n},r){let[i,o]=[e.terms.at(-1),e.terms.at(-2)],a=i?.at_us??0,l=Math.max(o?.at_us??0,a-Lh*t.election_timeout_us),{value:c}=et(`${r} ${a} ${n.changes.value}`,async()=>r?j("messages",{run:n.run,from_us:l,until_us:a}):void 0),u=c?.messages.filter(f=>Ri(f)&&f.sent_us>l&&f.sent_us<=a)??[],h=u[0]?.sent_us??a,p=Math.max((a-h)/20,100);return{won:i,messages:u,from:h-p,until:a+p}}function Uh({message:t,now:e,x:n,y:r,choose:i}){let o=mr(t),a=t.delayed_until_us??t.due_us??t.sent_us,l=Math.min(e,o??t.received_us??a),c=t.number?Math.min(Ie(t,l),1):1,u=[n(l),r(t.from)+c*(r(t.to)-r(t.from))],h=t.number&&!["received","in flight","delayed"].includes(gr(t,e));return s("g",{class:`arrow ${ae(t)} ${t.number&&lt.value.message===t.number?"chosen":""}`,onPointerDown:i,children:[s("title",{children:`${le(t)} (term ${t.term})`}),s("path",{class:"reach",d:`M${n(t.sent_us)} ${r(t.from)}L${u}`}),s("path",{d:`M${n(t.sent_us)} ${r(t.from)}L${u}`,"stroke-dasharray":t.type.startsWith("pre_")?"4 2":void 0}),h?s("path",{class:"lost",d:`M${u}m-3-3l6 6m0-6l-6 6`}):s("circle",{cx:u[0],cy:u[1],r:2.5})]})}function el({nodes:t,...e}){let{site:n,frame:r,playback:i}=e,{ref:o,width:a,height:l}=He(),[c,u]=nt(),h=i.traced.value?[1,4].map(k=>k*n.election_timeout_us):[],p=c??h[0]??0,f=Ih(e,p===0);i.messagesSpan=h.length>0?Math.max(p,n.election_timeout_us):0;let d=r.at_us,[m,b]=p===0?[f.from,f.until]:[d-p,d],v=p===0?f.messages:i.messages.value.filter(k=>k.sent_us<=d),y=t.filter(k=>k.role!=="spare"||v.some(Z=>Z.to===k.name)),g=Math.min(70,Math.max(0,l-xr-2*br)/Math.max(1,y.length-1)),T=2*br+g*(y.length-1),M=oe([m,b],[Fi,a-10]),R=k=>br+g*y.findIndex(Z=>Z.name===k),x=p===0?f.won?.at_us??0:d,E=oe([m-x,b-x],[0,1]).ticks(a>450?5:3);return s("section",{class:"space-time",children:[s("h2",{children:["Messages in time",s("select",{"aria-label":"Span of the diagram",value:p,onChange:k=>u(+k.currentTarget.value),children:[h.map(k=>s("option",{value:k,children:["the last ",O(k)]},k)),s("option",{value:0,children:["the last election",f.won&&`, for term ${f.won.term}`]})]})]}),s("div",{ref:o,class:"sheet",style:{minHeight:`${xr+2*br+11*(y.length-1)}px`},children:s("svg",{width:a,height:T+xr,"aria-label":"The messages between the nodes over time",children:[y.map(k=>s("path",{class:"grid",d:`M${Fi} ${R(k.name)}H${a}`},k.name)),v.map((k,Z)=>s(Uh,{message:k,now:d,x:M,y:R,choose:()=>{i.pauseAt(Math.min(d,k.sent_us+((k.due_us??k.sent_us)-k.sent_us)/2)),lt.value={message:k.number}}},k.number??Z)),r.terms.map(k=>k.at_us>=m&&s("g",{class:"won",transform:`translate(${M(k.at_us)} ${R(k.leader)})`,children:[s("title",{children:`${k.leader} wins term ${k.term}`}),s("circle",{r:7}),s("text",{y:3.5,children:k.term})]},k.term)),s("rect",{class:"labels",width:Fi-4,height:T}),y.map(k=>s("text",{class:"ink",y:R(k.name)+4,children:k.name.slice(-8)},k.name)),E.map(k=>s("text",{class:"tick",x:M(x+k),y:T+xr-4,children:k===0?"0":`${k/1e3} ms`},k))]})}),s("p",{class:"key",children:[s("span",{class:"ballot",children:"vote request (dashed: pre-vote)"}),s("span",{class:"granted",children:"yes"}),s("span",{class:"refusal",children:"no"}),p>0&&s("span",{class:"data",children:"entry"}),p>0&&s("span",{class:"heartbeat",children:"heartbeat, ack"}),h.length===0&&s("span",{children:"This run records when votes are sent, not when they arrive."})]})]})}function Hh({frame:t}){let{step:e,step_us:n}=t.raft;if(e.length===0)return null;let r=t.at_us-n;return s("p",{class:"last-step",children:[s("b",{children:[r<1e3?"Now":`${O(r)} ago`,":"]})," ",e.join("; "),"."]})}function nl(t){let{frame:e,playback:n}=t,r=_r(e);return ot(()=>()=>{n.messagesSpan=0},[n]),s("div",{class:"raft",children:[s("section",{class:"nodes",children:[s("h2",{children:["Nodes",!!n.present?.faults.length&&!B()&&s(V,{playback:n,label:"Heal all",words:["heal","--no-wait"]})]}),s(tl,{...t,nodes:r}),s(Va,{...t})]}),s("div",{class:"column",children:[s(Za,{...t,nodes:r}),s(el,{...t,nodes:r})]}),s("div",{class:"column",children:[s(Qa,{...t,nodes:r}),s("section",{class:"story",children:[n.traced.value&&s("h2",{children:"In flight"}),n.traced.value&&s(Xa,{...t}),s("h2",{children:"Votes and catch-ups"}),s(xe,{items:e.raft_news,frame:e,seek:n.pauseAt,precise:!0}),s(Hh,{...t})]})]})]})}var rl=`/* The Raft view. */
.raft {
  display: grid;
  grid-template: minmax(0, 1fr) / 31fr 43fr 26fr;
  gap: 10px;
  height: 100%;
}
.raft section {
  gap: 4px;
  padding: 8px 12px;
}
.column {
  display: flex;
  flex-direction: column;
  gap: 10px;
  min-width: 0;
  min-height: 0;
}
.column > section:last-child {
  flex: 1;
}

/* Each kind of message has one colour in all parts. */
.raft :is(.heartbeat, .acknowledgement) {
  --kind: var(--soft);
}
.raft .data {
  --kind: var(--n0);
}
.raft .ballot {
  --kind: var(--n3);
}
.raft .granted {
  --kind: var(--pass);
}
.raft .refusal {
  --kind: var(--fail);
}
.raft .lost,
.raft .severed {
  fill: none;
  stroke: var(--fail);
  stroke-width: 2;
}
.raft .reach {
  fill: transparent;
  stroke: transparent;
  stroke-width: 8;
}

/* The ring. */
.ring svg {
  position: absolute;
  height: 100%;
}
.nodes .ring {
  position: relative;
  flex: 1;
  min-height: 170px;
  text-anchor: middle;
  user-select: none;
}
.node,
.packet,
.arrow {
  cursor: pointer;
}
.node:focus:not(:focus-visible) {
  outline: none;
}
.node .body {
  fill: var(--tone-bg);
  stroke: var(--tone);
}
.node:is(:hover, .leader, [aria-pressed="true"]) .body {
  stroke-width: 3;
}
.node[aria-pressed="true"] .body {
  stroke: var(--ink);
}
.node:is(.spare, .isolated) .body {
  stroke-dasharray: 4 3;
}
.node.isolated .body {
  stroke: var(--fail);
}
.node.isolated .vote {
  fill: var(--fail);
  font-weight: 600;
}
.node.spare {
  opacity: 0.6;
}
.node .timer {
  fill: none;
  stroke: var(--n3);
  stroke-width: 4;
}
.node .name {
  fill: var(--ink);
  font-size: 15px;
  font-weight: 700;
}
.node .role {
  fill: var(--tone);
}
.node .term {
  font-weight: 700;
}
.node.small .name {
  font-size: 13px;
}
.node.small :is(.role, .term, .vote) {
  font-size: 10.5px;
}
.packet :is(rect, circle:not(.reach)) {
  fill: var(--kind);
  stroke: var(--card);
}
.packet.acknowledgement circle:not(.reach) {
  fill: var(--card);
  stroke: var(--kind);
  stroke-width: 2;
}
.packet.chosen .reach {
  stroke: var(--ink);
  stroke-width: 1.5;
}
.packet text {
  fill: var(--card);
  font-size: 11px;
  font-weight: 700;
}
.hands {
  display: flex;
  flex-direction: column;
  gap: 5px;
  min-height: 124px;
  padding-top: 6px;
  border-top: 1px solid var(--line);
}
.hands select {
  padding-inline: 4px;
  font-size: 12px;
}
.fields {
  display: flex;
  flex-wrap: wrap;
  gap: 0 12px;
}

/* The logs. */
.logs {
  flex: 0 1 auto;
}
.logs h2 {
  flex-wrap: nowrap;
  white-space: nowrap;
}
.pointed {
  height: 2.4em;
  overflow: hidden;
  line-height: 1.2;
  white-space: normal;
}
.log {
  table-layout: fixed;
}
.log :is(td, th) {
  position: relative;
  padding: 0;
  border: 0;
  text-align: center;
  vertical-align: top;
}
.log thead th {
  font-size: 10px;
}
.log thead .waits {
  border-radius: 4px;
  background: var(--flare);
  color: #000;
}
.log tr > :first-child {
  overflow: hidden;
  text-align: left;
  text-overflow: ellipsis;
}
.log tbody th {
  font-size: 12px;
  font-weight: 400;
  line-height: 14px;
}
.log th b {
  color: var(--ink);
}
.log th span {
  color: var(--tone);
}
.log small {
  display: block;
  font-size: 10px;
}
.log td small {
  height: 11px;
  color: var(--ink);
  font-size: 9px;
  line-height: 11px;
}
.log .aside i {
  opacity: 0.8;
}
.cells i {
  display: block;
  height: 22px;
  margin: 0 2px;
  border: 1.5px solid currentColor;
  border-radius: 4px;
  color: var(--soft);
  font: 700 11px / 19px system-ui;
}
.many .log i {
  height: 18px;
  line-height: 15px;
}
.many .log td small {
  height: 9px;
  line-height: 9px;
}
.many .log tbody th {
  line-height: 13px;
}
.cells .committed {
  background: currentColor;
}
.cells .committed b {
  color: var(--card);
}
.cells .stored {
  background: color-mix(in srgb, currentColor 16%, var(--card));
}
.cells .unstored {
  border-style: dashed;
}
.cells .compacted {
  border-color: transparent;
  background: repeating-linear-gradient(
    45deg,
    color-mix(in srgb, currentColor 35%, var(--card)) 0 3px,
    var(--card) 3px 6px
  );
}
.cells .absent {
  visibility: hidden;
}
.log .commit::after {
  content: "";
  position: absolute;
  inset: -1px -1.5px 8px auto;
  z-index: 1;
  border-left: 3px solid var(--ink);
}
.cells .differs {
  background: var(--dim-bg);
}
.cells .conflict {
  background: var(--fail-bg);
  box-shadow:
    inset 1.5px 0 var(--fail),
    inset -1.5px 0 var(--fail);
}
.log del {
  position: absolute;
  top: 19px;
  right: -6px;
  z-index: 2;
  min-width: 17px;
  border: 1.5px solid var(--fail);
  border-radius: 4px;
  color: var(--card);
  font: 700 10px / 14px system-ui;
  rotate: 14deg;
  animation: overwritten 0.8s ease-out;
}
@keyframes overwritten {
  from {
    translate: -8px -17px;
    rotate: 0deg;
    scale: 1.3;
  }
}
@media (prefers-reduced-motion) {
  .log del {
    animation: none;
  }
}
.key.cells i {
  display: inline-block;
  width: 11px;
  height: 11px;
  margin: 0;
  vertical-align: -1px;
}
.key.cells b {
  color: var(--ink);
}

/* The space-time diagram. */
.space-time {
  min-height: 130px;
}
.space-time .sheet {
  position: relative;
  flex: 1 1 170px;
}
.space-time svg {
  position: absolute;
  width: 100%;
  overflow: hidden;
}
.space-time text {
  font-size: 11px;
}
.space-time .tick,
.space-time .won text {
  font-size: 10px;
  text-anchor: middle;
}
.space-time .labels {
  fill: var(--card);
}
.space-time .won circle {
  fill: var(--pass-bg);
  stroke: var(--pass);
}
.space-time .won text {
  fill: var(--pass);
  font-weight: 700;
}
.arrow {
  fill: var(--kind);
  stroke: var(--kind);
  stroke-width: 1.6;
}
.arrow:is(.heartbeat, .acknowledgement) {
  opacity: 0.35;
  stroke-width: 1;
}
.arrow:is(:hover, .chosen) {
  opacity: 1;
  stroke-width: 3;
}
.space-time .key [class]::before,
.in-flight button::before {
  content: "\u25CF ";
  color: var(--kind);
}

/* The registration, and what happened. */
.phone {
  flex: none;
}
.phone ol {
  margin: 0;
  padding: 0;
  color: var(--soft);
  list-style: none;
}
.phone li::before {
  content: "\u25CB";
  display: inline-block;
  width: 18px;
}
.phone .done {
  color: var(--ink);
}
.phone .done::before {
  content: "\u2713";
  color: var(--pass);
}
.phone .waits {
  color: var(--dim);
  font-weight: 600;
}
.phone .refused {
  color: var(--fail);
}
.in-flight {
  height: 76px;
  margin: 0;
  padding: 0;
  overflow-y: auto;
  font-size: 12px;
  list-style: none;
}
.in-flight button {
  width: 100%;
  padding: 0 4px;
  border-color: transparent;
  text-align: left;
}
.in-flight [aria-pressed="true"] {
  border-color: var(--ink);
}
.story h2 {
  margin: 0;
}
.story .news {
  flex: 1;
  min-height: 50px;
}
.last-step {
  height: 54px;
  padding-top: 4px;
  overflow-y: auto;
  border-top: 1px solid var(--line);
  font-size: 12px;
}

@media (max-width: 900px) {
  .raft {
    display: flex;
    flex-direction: column;
    height: auto;
  }
  .nodes .ring {
    flex: none;
    height: 290px;
  }
  .hands {
    min-height: 0;
  }
  .pointed {
    height: 3.6em;
  }
  .space-time .sheet {
    flex: none;
    height: 170px;
  }
  .story .news {
    flex: none;
    height: 240px;
  }
  .simulated {
    padding-block: 8px;
  }
}
`;var il=`/* On top of the style of reports (cluster/page/page_style.c), which has the colours, tables and pills. */
:root {
  --flare: #ffc933;
}
body {
  display: flex;
  flex-direction: column;
  height: 100dvh;
  font-size: 13px;
  line-height: 1.35;
}
a {
  color: var(--n0);
}
p {
  margin: 0;
}
button,
.button,
select {
  padding: 3px 10px;
  border: 1px solid var(--line);
  border-radius: 7px;
  background: var(--card);
  color: inherit;
  font: inherit;
  cursor: pointer;
}
button:hover:enabled {
  border-color: var(--n0);
}
.button {
  text-decoration: none;
}
.primary {
  border-color: var(--n0);
  background: var(--n0);
  color: var(--card);
  font-weight: 600;
}
.simulated {
  padding-inline: 8px;
  font-size: 12px;
  font-weight: 600;
}
button:disabled {
  opacity: 0.45;
  cursor: default;
}
:focus-visible {
  outline: 2px solid var(--n0);
}
table {
  font-size: inherit;
}
td {
  padding-block: 4px;
}
code {
  font-size: 12px;
}
.soft,
h2 small {
  color: var(--soft);
}
.key {
  display: flex;
  flex-wrap: wrap;
  gap: 0 12px;
  color: var(--soft);
  font-size: 11px;
}
.key .in-call {
  display: inline-block;
  width: 9px;
  height: 9px;
  background: radial-gradient(circle, var(--card) 2px, currentColor 2.5px);
}

/* The frame. */
header {
  display: flex;
  align-items: center;
  gap: 8px;
  padding: 0 14px;
  border-bottom: 1px solid var(--line);
  background: var(--card);
}
header img {
  width: 16px;
}
header > b {
  font-size: 16px;
  margin-right: 14px;
}
nav {
  display: flex;
}
nav a {
  padding: 10px 13px 8px;
  border-bottom: 2px solid transparent;
  color: var(--soft);
  font-size: 14px;
  text-decoration: none;
}
nav [aria-current="true"] {
  border-color: var(--n0);
  color: var(--ink);
  font-weight: 600;
}
header select {
  width: 102px;
}
.where {
  flex: 1;
  color: var(--soft);
  text-align: right;
}
main {
  flex: 1;
  width: 100%;
  max-width: none;
  min-height: 340px;
  padding: 10px 14px;
}
section {
  display: flex;
  flex-direction: column;
  gap: 6px;
  min-width: 0;
  min-height: 0;
  margin: 0;
  padding: 10px 14px;
  overflow: auto;
}
section > * {
  flex: none;
}
h2 {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 0 8px;
  margin: 0;
  font-size: 14px;
}
* + h2 {
  margin-top: 8px;
}
h2 small,
h2 select,
h2 button {
  font-size: 12px;
  font-weight: 400;
}
h2 > :is(button, select, .action) {
  margin-left: auto;
}
.halves {
  display: grid;
  grid-template-columns: 5fr 3fr;
  gap: 10px;
  height: 100%;
}
.halves.even {
  grid-template-columns: 1fr 1fr;
}
.halves.calls {
  grid-template-columns: 3fr 4fr;
}
.notice {
  display: flex;
  justify-content: space-between;
  align-items: center;
  gap: 10px;
  padding: 4px 14px;
  border-bottom: 1px solid var(--tone);
  background: var(--tone-bg);
  white-space: pre-wrap;
}
dialog {
  min-width: 300px;
  border: 1px solid var(--line);
  border-radius: 12px;
  background: var(--card);
  color: inherit;
}
.actions {
  display: flex;
  flex-wrap: wrap;
  gap: 5px;
}
.action {
  display: inline-flex;
  white-space: nowrap;
  font-size: 12px;
}
.action :first-child {
  padding-inline: 8px;
  border-radius: 7px 0 0 7px;
  font-weight: 600;
}
.action :last-child {
  margin-left: -1px;
  padding-inline: 5px;
  border-radius: 0 7px 7px 0;
  color: var(--soft);
}

/* The cluster. */
.cluster {
  display: grid;
  grid-template: auto minmax(0, 1fr) / 41fr 29fr 30fr;
  gap: 10px;
  height: 100%;
}
.summary {
  grid-column: 1 / -1;
  display: flex;
  flex-wrap: wrap;
  gap: 10px;
}
.headline {
  flex: 1 1 380px;
  display: flex;
  justify-content: space-between;
  align-items: center;
  gap: 10px;
  padding: 4px 14px 4px 22px;
  border-radius: 12px;
  background: linear-gradient(90deg, var(--tone) 6px, var(--tone-bg) 6px);
}
.headline h1 {
  color: var(--tone);
  font-size: 22px;
}
.headline h1 small {
  font-size: 14px;
  font-weight: 400;
}
.card {
  min-width: 186px;
  padding: 6px 14px;
}
.card.narrow {
  min-width: 0;
}
.card.fail {
  background: var(--tone-bg);
  color: var(--tone);
}
.card span,
.card small {
  color: var(--soft);
  font-size: 12px;
  font-weight: 400;
}
.diagram {
  flex: 1;
  height: 0;
  text-anchor: middle;
}
.diagram path {
  fill: none;
}
.diagram .name {
  fill: var(--ink);
  font-size: 15px;
  font-weight: 700;
}
.diagram .state {
  fill: var(--tone, var(--ink));
  font-weight: 600;
}
.group rect {
  fill: var(--bg);
  stroke: var(--line);
}
.server {
  cursor: pointer;
}
.server:focus:not(:focus-visible) {
  outline: none;
}
.server rect {
  fill: var(--tone-bg);
  stroke: var(--tone);
}
.server.neutral rect {
  fill: var(--card);
}
.server:is(:hover, [aria-pressed="true"], .fail) rect {
  stroke-width: 2.5;
}
.server path {
  stroke-width: 5;
  stroke-linecap: round;
}
.link {
  color: var(--pass);
  stroke: var(--soft);
  stroke-opacity: 0.6;
}
.link.backup:not(.used) {
  stroke-dasharray: 4 4;
}
.link.private {
  stroke-width: 4;
}
.link.dead {
  stroke-opacity: 0.15;
}
.link.used {
  stroke: currentColor;
  stroke-width: 3;
  stroke-opacity: 0.4;
}
.link .calls {
  stroke-width: 7;
  stroke-opacity: 1;
  stroke-linecap: round;
  stroke-dasharray: 0 16;
}
.link .registrations {
  stroke-width: 6;
  stroke-opacity: 1;
  stroke-dasharray: 10 6;
}
.cut {
  stroke: var(--fail);
  stroke-width: 3;
}
.cut .trace {
  stroke-width: 1;
  stroke-dasharray: 2 3;
}
.cut .cross {
  offset-distance: 50%;
  offset-rotate: 0deg;
}
.carpet {
  flex: 1;
  display: flex;
  flex-direction: column;
  gap: 6px;
}
.carpet div {
  flex: 1;
  position: relative;
}
.carpet canvas {
  position: absolute;
  width: 100%;
  height: 100%;
}
.shares {
  display: flex;
  flex-wrap: wrap;
  gap: 0 12px;
  font-size: 12px;
}
.shares i,
.names i {
  display: inline-block;
  width: 9px;
  height: 9px;
  margin-right: 5px;
  border-radius: 2px;
}
.shares .lost {
  background: var(--fail);
}
.news {
  flex: 1;
  display: flex;
  flex-direction: column-reverse;
  min-height: 0;
  overflow-y: auto;
  font-size: 12px;
}
.news ol {
  margin: 0 0 auto;
  padding: 0;
  list-style: none;
}
.news button {
  align-items: baseline;
  display: grid;
  grid-template-columns: 58px 12px 1fr;
  gap: 4px;
  width: 100%;
  padding: 1px 2px;
  border-color: transparent;
  background: none;
  text-align: left;
}
.news :is(time, small, .plain) {
  color: var(--soft);
}
.news time {
  font-size: 11px;
  font-weight: 400;
  text-align: right;
  white-space: nowrap;
}
.news i {
  font-style: normal;
  text-align: center;
}
.news .fault {
  margin-top: 4px;
  border-radius: 6px;
  background: var(--fail-bg);
  color: var(--fail);
  font-weight: 700;
}
.news .bad i {
  color: var(--fail);
}
.news .good i {
  color: var(--pass);
}

/* Time. */
footer {
  max-height: 40dvh;
  padding: 6px 14px 0;
  overflow: hidden auto;
  border-top: 1px solid var(--line);
  background: var(--card);
}
.controls {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 5px;
}
.controls [aria-pressed="true"] {
  border-color: var(--pass);
  background: var(--pass-bg);
  color: var(--pass);
}
.steps,
.to-faults {
  display: inline-flex;
  gap: 3px;
}
.play {
  width: 64px;
}
.moment {
  flex: 1;
  margin-left: 8px;
  color: var(--soft);
}
.moment b {
  color: var(--ink);
}
.chart {
  display: grid;
  grid-template-columns: auto 1fr;
  padding-top: 16px;
  color: var(--soft);
  font-size: 10px;
  line-height: 11px;
  user-select: none;
}
.names span {
  display: block;
  height: 12px;
  text-align: right;
}
.names i {
  margin-left: 5px;
  vertical-align: -1px;
}
.names > :first-child {
  height: 38px;
  padding: 12px 19px 0 0;
}
.plot {
  position: relative;
  cursor: ew-resize;
  touch-action: pan-y;
}
.plot svg {
  height: 36px;
  margin-bottom: 2px;
}
.lane,
.ticks {
  position: relative;
  height: 12px;
}
.lane i {
  position: absolute;
  min-width: 2px;
  height: 11px;
  overflow: hidden;
  background: var(--tone-bg);
  color: var(--tone);
  font-style: normal;
  text-indent: 5px;
}
.lane .pass {
  background: color-mix(in srgb, var(--pass) 28%, var(--card));
  color: var(--ink);
}
.lane .fail {
  background: var(--fail);
  color: var(--card);
}
.thin .lane,
.thin .names span + span {
  height: 5px;
  overflow: hidden;
  font-size: 0;
}
.thin .lane i {
  height: 4px;
}
.thin .names span + span i {
  height: 4px;
  vertical-align: top;
}
.band {
  position: absolute;
  inset-block: -14px 18px;
  border-left: 2px solid var(--fail);
  background: var(--shade);
  pointer-events: none;
}
.flag {
  position: absolute;
  top: -13px;
  overflow: hidden;
  color: var(--fail);
  text-indent: 6px;
  text-overflow: ellipsis;
  white-space: nowrap;
}
.cursor {
  position: absolute;
  inset-block: 0 15px;
  margin-left: -1px;
  border-left: 2px solid var(--ink);
}
.cursor::after {
  content: "";
  position: absolute;
  bottom: 0;
  left: -6px;
  border: 5px solid var(--ink);
  border-radius: 50%;
}
.ticks {
  height: 18px;
  overflow: hidden;
}
.ticks time {
  position: absolute;
  padding: 3px;
  border-left: 1px solid var(--line);
}

/* Lessons, verdicts, runs and calls. */
.lesson {
  display: flex;
  justify-content: space-between;
  align-items: center;
  gap: 6px 16px;
  min-height: 58px;
  padding: 6px 14px;
  border-bottom: 1px solid var(--line);
  background: color-mix(in srgb, var(--n0) 9%, var(--card));
  font-size: 14px;
}
.comparison {
  width: auto;
  margin-top: 6px;
}
.comparison :is(th, td) {
  padding-block: 0;
  border: 0;
}
.comparison :is(th, td):not(:first-child) {
  padding-left: 24px;
  text-align: right;
}
.lesson .passed {
  opacity: 0.45;
}
.lesson .actions {
  flex: none;
}
.choices {
  display: flex;
  flex-wrap: wrap;
  align-items: baseline;
  gap: 4px 6px;
  margin-top: 3px;
  font-size: 13px;
}
.choices :is(.pass, .fail) {
  border-color: var(--tone);
  background: var(--tone-bg);
  color: var(--tone);
}
.whole,
.whole section {
  height: 100%;
}
pre {
  margin: 0;
  color: var(--soft);
  font-size: 11px;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
p code {
  overflow-wrap: anywhere;
}
.both {
  flex: 1;
  display: grid;
  grid-template: minmax(0, 1fr) / 4fr 5fr;
  gap: 10px;
  min-height: 0;
}
.ledger summary {
  margin: 0;
  line-height: 1.7;
}
.ledger .pill {
  margin-right: 3px;
  padding: 0 7px;
  font-size: 11px;
}
.rows,
.ladder,
.record {
  font-size: 12px;
}
.rows [aria-current="true"] {
  outline: 2px solid var(--n0);
}
.ladder td {
  padding-block: 0;
  border: 0;
  line-height: 20px;
}
.ladder :is(td, th).n {
  padding-right: 4px;
  white-space: nowrap;
}
.ladder th span {
  display: inline-block;
  width: 46px;
  overflow: hidden;
  text-align: center;
  vertical-align: bottom;
}
.ladder button {
  padding: 0;
  border: 0;
  background: none;
  color: var(--soft);
}
.rungs {
  background: linear-gradient(90deg, transparent 22px, var(--line) 22px 24px, transparent 24px) 0 0 / 46px;
}
.rungs svg {
  height: 20px;
  fill: var(--n0);
  stroke: var(--n0);
}

/* A phone: one column, with the time bar at the bottom of the screen. */
@media (max-width: 900px) {
  body {
    display: block;
    height: auto;
  }
  header {
    flex-wrap: wrap;
    gap: 0 6px;
  }
  header > b {
    margin: 0;
  }
  header > button,
  .lane,
  .names span + span {
    display: none;
  }
  nav a {
    padding-inline: 6px;
  }
  .lesson {
    position: sticky;
    top: 0;
    z-index: 3;
    flex-wrap: wrap;
    justify-content: flex-end;
    font-size: 13px;
  }
  .to-faults.raft-view,
  .controls:has(.steps) > :last-child {
    display: none;
  }
  .where {
    flex-basis: 45%;
    padding: 3px 0;
    text-align: left;
  }
  main {
    min-height: 70dvh;
    padding: 8px;
  }
  .cluster,
  .halves,
  .both {
    display: flex;
    flex-direction: column;
    height: auto;
  }
  .card {
    flex: 1 1 140px;
    min-width: 0;
  }
  .diagram {
    flex: none;
    height: auto;
  }
  .diagram text {
    font-size: 12px;
  }
  .carpet,
  .news {
    flex: none;
    height: 280px;
  }
  .panel {
    position: fixed;
    inset: auto 8px 8px;
    z-index: 2;
    max-height: 70dvh;
    box-shadow: 0 0 30px #0006;
  }
  .action button {
    padding-block: 8px;
  }
  footer {
    position: sticky;
    bottom: 0;
    z-index: 3;
  }
  .moment {
    flex-basis: calc(100% - 170px);
    overflow: hidden;
    white-space: nowrap;
    text-overflow: ellipsis;
  }
}
`;var Wh={"whole run":0,"1 h":3600,"5 min":300,"1 min":60,"10 s":10,"1 s":1},Yh=[.002,.005,.01,.02,.05,.1,.25,1,10,100],jh={message:"the next Raft message that is sent or received (m)",event:"the next event (\u2192)",election:"the next node that stands for election or wins one (e)"};function wr(t,e){let{faults:n}=t.timeline.value,r=e?n.find(i=>i.from_us>t.now):n.findLast(i=>i.from_us<t.now);r&&t.pauseAt(r.from_us)}function ol(t){let{faults:e}=t.timeline.value,n=e.findLast(r=>r.from_us<=t.now)??e[0];n&&t.replay(n)}function Di(t,e){let[n,r]=t.window.value;tt.value.other?t.pauseAt(t.now+(e?1:-1)*(r-n)/100):t.stepTo("event",e)}var Li={" ":["Space","pause or play",t=>t.toggle()],ArrowLeft:["\u2190","to the previous event",t=>Di(t,!1)],ArrowRight:["\u2192","to the next event",t=>Di(t,!0)],m:["m","to the next Raft message",t=>t.stepTo("message")],e:["e","to the next election",t=>t.stepTo("election")],p:["p","to the previous fault",t=>wr(t,!1)],n:["n","to the next fault",t=>wr(t,!0)],r:["r","replay the last fault slowly",ol],l:["l","back to live, or to the end of a run",t=>t.follow()]};function Bh({playback:t,frame:e,live:n}){let r=(t.head.value?.at_us??0)-e.at_us;if(t.simulated)return s("span",{class:"moment",children:[s("b",{children:[(e.at_us/U).toFixed(4)," s"]})," of virtual time",r>0&&`, ${O(r)} before its end`]});let i=t.recorded?`${O(e.at_us-e.begin_us)} into the run`:`${O(r)} ago`;return s("span",{class:"moment",children:[s("b",{children:wt(e,e.at_us,n?0:3)})," UTC",n?" \xB7 drag the bar to wind back":`, ${i}`]})}function Vh({playback:t}){return s("span",{class:"steps",children:[s("button",{type:"button","aria-label":"Previous event",title:"the previous event (\u2190)",onClick:()=>Di(t,!1),children:"\u2039"}),Object.entries(jh).map(([e,n])=>s("button",{type:"button","aria-label":`Next ${e}`,title:n,onClick:()=>t.stepTo(e),children:[e," \u203A"]},e))]})}function sl({playback:t,view:e,...n}){let r=t.at.value===null&&!t.recorded&&!t.simulated,i=t.timeline.value.faults.length===0,o=[...new Set([...Yh,t.speed.value])].sort((a,l)=>a-l);return s("footer",{children:[s("div",{class:"controls",children:[s("button",{type:"button",class:"play",onClick:()=>t.toggle(),children:r||t.playing.value?"Pause":"Play"}),e==="raft"&&s(Vh,{playback:t}),s("button",{type:"button","aria-pressed":r,onClick:()=>t.follow(),children:t.recorded||t.simulated?"End":"\u25CF Live"}),s(Bh,{...n,playback:t,live:r}),s("span",{class:`to-faults ${e}-view`,children:[s("button",{type:"button",disabled:i,"aria-label":"Previous fault",onClick:()=>wr(t,!1),children:"\u2039"}),s("button",{type:"button",disabled:i,onClick:()=>ol(t),children:"Replay the fault"}),s("button",{type:"button",disabled:i,"aria-label":"Next fault",onClick:()=>wr(t,!0),children:"\u203A"})]}),s("select",{"aria-label":"Speed",value:t.speed.value,onChange:a=>{t.speed.value=+a.currentTarget.value},children:o.map(a=>s("option",{value:a,children:[a,"\xD7"]},a))}),s("select",{"aria-label":"Width of the time bar",value:t.span.value/U,onChange:a=>t.zoom(+a.currentTarget.value*U),children:Object.entries(Wh).map(([a,l])=>s("option",{value:l,children:a},a))})]}),s(pr,{...n,playback:t,lanes:e!=="raft",window:t.window.value,seek:t.pauseAt})]})}var al=["fail","pass","inconclusive","does not apply"],ll="scenario.yaml";function ul({verdict:t,run:e}){let n=t.checks.toSorted((r,i)=>al.indexOf(r.verdict)-al.indexOf(i.verdict));return s("section",{children:[s("h2",{children:["Verdict ",s("span",{class:`pill ${t.verdict}`,children:t.verdict})]}),s(ye,{ending:t.ending,run:e}),s("details",{children:[s("summary",{children:"All checks"}),s("table",{class:"checks",children:s("tbody",{children:n.map((r,i)=>s("tr",{class:r.verdict==="fail"?"worst":"",children:[s("td",{class:"id",children:r.id}),s("td",{children:s("span",{class:`pill ${r.verdict==="does not apply"?"neutral":r.verdict}`,children:r.verdict})}),s("td",{children:[r.title,s("br",{}),s("small",{children:[r.observed," ",r.cases_text&&`[${r.cases_text}]`]})]})]},i))})})]})]})}function Xh({run:t}){return s("section",{children:[s("h2",{children:["Saved"," ",s("a",{href:`data:application/yaml,${encodeURIComponent(t.scenario)}`,download:ll,children:"Download the scenario"})]}),s("p",{children:[s("code",{children:["rehome sim --scenario ./",ll]})," plays it again, to the digest ",s("b",{class:"digest",children:t.digest}),"."]}),s("p",{children:[s("a",{href:W({run:t.run}),children:"The run"})," is kept, too. To share it as one file, run"," ",s("code",{children:["rehome report ",t.run," --replay -o replay.html"]})]}),s("pre",{children:t.scenario})]})}function Gh({playback:t}){let e=je.value;return ot(()=>{t.drives&&Be(t)},[]),e?.state===Dn(t)?s("div",{class:"halves",children:[s(ul,{verdict:e,run:e.run}),s(Xh,{run:e})]}):s("section",{children:[s("p",{children:"The verdict covers the whole simulation so far, and saves it as a run and as a scenario file."}),s("p",{children:s("button",{type:"button",class:"primary",disabled:!t.drives,onClick:()=>Be(t),children:"Judge and save"})})]})}function Kh(){let{value:t}=et("",()=>j("verdict"));return s("div",{class:"whole",children:t&&s(ul,{verdict:t})})}function cl({playback:t}){return t.simulated?s(Gh,{playback:t}):s(Kh,{})}var fl={cluster:"Cluster",raft:"Raft",runs:"Runs",calls:"Calls",verdict:"Verdict"},hl=()=>document.querySelector("dialog")?.showModal();function Ii(t,e){return t==="runs"?!J:t==="verdict"?J||!!e?.simulated:e!==null}function Zh(t){let{view:e}=tt.value;return t?e&&(e==="compare"||Ii(e,t))?e:t.simulated||t.traced.value?"raft":"cluster":"runs"}function Qh(t,e){let n=t.target.closest(t.key===" "?"button, input, select, summary":"select"),r=Object.keys(fl)[Number(t.key)-1],i=Li[t.key]?.[2];n||t.ctrlKey||t.metaKey||t.altKey||(r&&Ii(r,e)&&(location.hash=W({view:r,run:tt.value.run})),t.key==="?"&&hl(),t.key==="Escape"&&(Kt.value=""),i&&e&&(t.preventDefault(),i(e)))}function Jh(){let t=[["1 to 5","the views"],["Tab, Enter","choose a server or a button"],["Esc","close"],...Object.values(Li)];return s("dialog",{children:[s("h2",{children:["Keys"," ",s("button",{type:"button","aria-label":"Close the help",onClick:e=>e.currentTarget.closest("dialog")?.close(),children:"\u2715"})]}),s("table",{children:s("tbody",{children:t.map(([e,n])=>s("tr",{children:[s("td",{children:s("b",{children:e})}),s("td",{children:n})]},e))})})]})}function tp({playback:t}){let e=t.head.value,n=t.refusal.value&&`This page gets no updates: ${t.refusal.value}.`||t.trouble.value||e?.stale&&`The page is behind: ${e.stale}.`||e?.events_missing&&`The recording has a gap: ${pt(e.events_missing,"event")} missing.`||e?.faults_left_out&&"There were too many faults at once; `rehome faults` lists them all.";return n?s("p",{class:"notice inconclusive",role:"alert",children:n}):null}function ep({playback:t,view:e}){let[n,r]=[t?.site.value,t?.frame.value],i=t&&n&&r&&{playback:t,site:n,frame:r},{other:o}=tt.value,a=ft(()=>s(Ia,{watch:()=>{t?.follow(),location.hash=""}}),[t]),l={raft:nl,calls:Fo,verdict:cl}[e]??jo;return s(L,{children:[i&&!o&&e!=="runs"&&s(qa,{...i}),s("main",{children:e==="runs"?a:i&&(o?s(Ua,{playback:t,other:o}):s(l,{...i}))}),i&&s(sl,{...i,view:e})]})}function np(){let{run:t}=tt.value,e=qn(t,J||!!(t??q.value?.cluster)),n=Zh(e),r=e?.site.value?.name;return ot(()=>{document.title=r?`${r} \xB7 rehome`:"rehome",document.onkeydown=i=>Qh(i,e)},[r,e]),s(L,{children:[s("header",{children:[s("img",{src:document.querySelector("link[rel=icon]")?.href,alt:""}),s("b",{children:"rehome"}),s("nav",{children:Object.entries(fl).map(([i,o])=>Ii(i,e)&&s("a",{href:W({view:i,run:t}),"aria-current":i===n,children:o},i))}),s("span",{class:"where",children:[r&&s(L,{children:["site ",s("b",{children:r})]}),t&&(Le(t)===t?", recorded ":`, recorded ${Le(t)} `),J&&", a replay",e?.simulated&&", simulated",t&&q.value?.cluster&&s("a",{href:W({}),children:["back to the ",q.value.simulated?"simulation":"running cluster"]})]}),e?.drives&&s("a",{class:"button",href:W({view:"verdict"}),title:"Judge this run, and save it as a scenario",children:"Save"}),e?.drives&&s(Ha,{playback:e}),s("button",{type:"button","aria-label":"Keys",onClick:hl,children:"?"})]}),e&&s(tp,{playback:e}),s(Co,{}),s(ep,{playback:e,view:n},t),s(Jh,{})]})}var pl=new CSSStyleSheet;pl.replaceSync(il+rl);document.adoptedStyleSheets=[pl];j("session").then(t=>{q.value=t,Rr(s(np,{}),document.body)},t=>Rr(s("p",{class:"notice fail",role:"alert",children:["The page cannot be shown: ",It(t),"."]}),document.body));})();
/*! @preact/signals
The MIT License (MIT)

Copyright (c) 2022-present Preact Team

Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the "Software"), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in all
copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN THE
SOFTWARE.
*/
/*! @preact/signals-core
The MIT License (MIT)

Copyright (c) 2022-present Preact Team

Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the "Software"), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in all
copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN THE
SOFTWARE.
*/
/*! d3-array
Copyright 2010-2026 Mike Bostock

Permission to use, copy, modify, and/or distribute this software for any purpose
with or without fee is hereby granted, provided that the above copyright notice
and this permission notice appear in all copies.

THE SOFTWARE IS PROVIDED "AS IS" AND THE AUTHOR DISCLAIMS ALL WARRANTIES WITH
REGARD TO THIS SOFTWARE INCLUDING ALL IMPLIED WARRANTIES OF MERCHANTABILITY AND
FITNESS. IN NO EVENT SHALL THE AUTHOR BE LIABLE FOR ANY SPECIAL, DIRECT,
INDIRECT, OR CONSEQUENTIAL DAMAGES OR ANY DAMAGES WHATSOEVER RESULTING FROM LOSS
OF USE, DATA OR PROFITS, WHETHER IN AN ACTION OF CONTRACT, NEGLIGENCE OR OTHER
TORTIOUS ACTION, ARISING OUT OF OR IN CONNECTION WITH THE USE OR PERFORMANCE OF
THIS SOFTWARE.
*/
/*! d3-color
Copyright 2010-2026 Mike Bostock

Permission to use, copy, modify, and/or distribute this software for any purpose
with or without fee is hereby granted, provided that the above copyright notice
and this permission notice appear in all copies.

THE SOFTWARE IS PROVIDED "AS IS" AND THE AUTHOR DISCLAIMS ALL WARRANTIES WITH
REGARD TO THIS SOFTWARE INCLUDING ALL IMPLIED WARRANTIES OF MERCHANTABILITY AND
FITNESS. IN NO EVENT SHALL THE AUTHOR BE LIABLE FOR ANY SPECIAL, DIRECT,
INDIRECT, OR CONSEQUENTIAL DAMAGES OR ANY DAMAGES WHATSOEVER RESULTING FROM LOSS
OF USE, DATA OR PROFITS, WHETHER IN AN ACTION OF CONTRACT, NEGLIGENCE OR OTHER
TORTIOUS ACTION, ARISING OUT OF OR IN CONNECTION WITH THE USE OR PERFORMANCE OF
THIS SOFTWARE.
*/
/*! d3-format
Copyright 2010-2026 Mike Bostock

Permission to use, copy, modify, and/or distribute this software for any purpose
with or without fee is hereby granted, provided that the above copyright notice
and this permission notice appear in all copies.

THE SOFTWARE IS PROVIDED "AS IS" AND THE AUTHOR DISCLAIMS ALL WARRANTIES WITH
REGARD TO THIS SOFTWARE INCLUDING ALL IMPLIED WARRANTIES OF MERCHANTABILITY AND
FITNESS. IN NO EVENT SHALL THE AUTHOR BE LIABLE FOR ANY SPECIAL, DIRECT,
INDIRECT, OR CONSEQUENTIAL DAMAGES OR ANY DAMAGES WHATSOEVER RESULTING FROM LOSS
OF USE, DATA OR PROFITS, WHETHER IN AN ACTION OF CONTRACT, NEGLIGENCE OR OTHER
TORTIOUS ACTION, ARISING OUT OF OR IN CONNECTION WITH THE USE OR PERFORMANCE OF
THIS SOFTWARE.
*/
/*! d3-interpolate
Copyright 2010-2026 Mike Bostock

Permission to use, copy, modify, and/or distribute this software for any purpose
with or without fee is hereby granted, provided that the above copyright notice
and this permission notice appear in all copies.

THE SOFTWARE IS PROVIDED "AS IS" AND THE AUTHOR DISCLAIMS ALL WARRANTIES WITH
REGARD TO THIS SOFTWARE INCLUDING ALL IMPLIED WARRANTIES OF MERCHANTABILITY AND
FITNESS. IN NO EVENT SHALL THE AUTHOR BE LIABLE FOR ANY SPECIAL, DIRECT,
INDIRECT, OR CONSEQUENTIAL DAMAGES OR ANY DAMAGES WHATSOEVER RESULTING FROM LOSS
OF USE, DATA OR PROFITS, WHETHER IN AN ACTION OF CONTRACT, NEGLIGENCE OR OTHER
TORTIOUS ACTION, ARISING OUT OF OR IN CONNECTION WITH THE USE OR PERFORMANCE OF
THIS SOFTWARE.
*/
/*! d3-path
Copyright 2015-2026 Mike Bostock

Permission to use, copy, modify, and/or distribute this software for any purpose
with or without fee is hereby granted, provided that the above copyright notice
and this permission notice appear in all copies.

THE SOFTWARE IS PROVIDED "AS IS" AND THE AUTHOR DISCLAIMS ALL WARRANTIES WITH
REGARD TO THIS SOFTWARE INCLUDING ALL IMPLIED WARRANTIES OF MERCHANTABILITY AND
FITNESS. IN NO EVENT SHALL THE AUTHOR BE LIABLE FOR ANY SPECIAL, DIRECT,
INDIRECT, OR CONSEQUENTIAL DAMAGES OR ANY DAMAGES WHATSOEVER RESULTING FROM LOSS
OF USE, DATA OR PROFITS, WHETHER IN AN ACTION OF CONTRACT, NEGLIGENCE OR OTHER
TORTIOUS ACTION, ARISING OUT OF OR IN CONNECTION WITH THE USE OR PERFORMANCE OF
THIS SOFTWARE.
*/
/*! d3-scale
Copyright 2010-2026 Mike Bostock

Permission to use, copy, modify, and/or distribute this software for any purpose
with or without fee is hereby granted, provided that the above copyright notice
and this permission notice appear in all copies.

THE SOFTWARE IS PROVIDED "AS IS" AND THE AUTHOR DISCLAIMS ALL WARRANTIES WITH
REGARD TO THIS SOFTWARE INCLUDING ALL IMPLIED WARRANTIES OF MERCHANTABILITY AND
FITNESS. IN NO EVENT SHALL THE AUTHOR BE LIABLE FOR ANY SPECIAL, DIRECT,
INDIRECT, OR CONSEQUENTIAL DAMAGES OR ANY DAMAGES WHATSOEVER RESULTING FROM LOSS
OF USE, DATA OR PROFITS, WHETHER IN AN ACTION OF CONTRACT, NEGLIGENCE OR OTHER
TORTIOUS ACTION, ARISING OUT OF OR IN CONNECTION WITH THE USE OR PERFORMANCE OF
THIS SOFTWARE.
*/
/*! d3-shape
Copyright 2010-2026 Mike Bostock

Permission to use, copy, modify, and/or distribute this software for any purpose
with or without fee is hereby granted, provided that the above copyright notice
and this permission notice appear in all copies.

THE SOFTWARE IS PROVIDED "AS IS" AND THE AUTHOR DISCLAIMS ALL WARRANTIES WITH
REGARD TO THIS SOFTWARE INCLUDING ALL IMPLIED WARRANTIES OF MERCHANTABILITY AND
FITNESS. IN NO EVENT SHALL THE AUTHOR BE LIABLE FOR ANY SPECIAL, DIRECT,
INDIRECT, OR CONSEQUENTIAL DAMAGES OR ANY DAMAGES WHATSOEVER RESULTING FROM LOSS
OF USE, DATA OR PROFITS, WHETHER IN AN ACTION OF CONTRACT, NEGLIGENCE OR OTHER
TORTIOUS ACTION, ARISING OUT OF OR IN CONNECTION WITH THE USE OR PERFORMANCE OF
THIS SOFTWARE.
*/
/*! d3-time
Copyright 2010-2026 Mike Bostock

Permission to use, copy, modify, and/or distribute this software for any purpose
with or without fee is hereby granted, provided that the above copyright notice
and this permission notice appear in all copies.

THE SOFTWARE IS PROVIDED "AS IS" AND THE AUTHOR DISCLAIMS ALL WARRANTIES WITH
REGARD TO THIS SOFTWARE INCLUDING ALL IMPLIED WARRANTIES OF MERCHANTABILITY AND
FITNESS. IN NO EVENT SHALL THE AUTHOR BE LIABLE FOR ANY SPECIAL, DIRECT,
INDIRECT, OR CONSEQUENTIAL DAMAGES OR ANY DAMAGES WHATSOEVER RESULTING FROM LOSS
OF USE, DATA OR PROFITS, WHETHER IN AN ACTION OF CONTRACT, NEGLIGENCE OR OTHER
TORTIOUS ACTION, ARISING OUT OF OR IN CONNECTION WITH THE USE OR PERFORMANCE OF
THIS SOFTWARE.
*/
/*! d3-time-format
Copyright 2010-2026 Mike Bostock

Permission to use, copy, modify, and/or distribute this software for any purpose
with or without fee is hereby granted, provided that the above copyright notice
and this permission notice appear in all copies.

THE SOFTWARE IS PROVIDED "AS IS" AND THE AUTHOR DISCLAIMS ALL WARRANTIES WITH
REGARD TO THIS SOFTWARE INCLUDING ALL IMPLIED WARRANTIES OF MERCHANTABILITY AND
FITNESS. IN NO EVENT SHALL THE AUTHOR BE LIABLE FOR ANY SPECIAL, DIRECT,
INDIRECT, OR CONSEQUENTIAL DAMAGES OR ANY DAMAGES WHATSOEVER RESULTING FROM LOSS
OF USE, DATA OR PROFITS, WHETHER IN AN ACTION OF CONTRACT, NEGLIGENCE OR OTHER
TORTIOUS ACTION, ARISING OUT OF OR IN CONNECTION WITH THE USE OR PERFORMANCE OF
THIS SOFTWARE.
*/
/*! preact
The MIT License (MIT)

Copyright (c) 2015-present Jason Miller

Permission is hereby granted, free of charge, to any person obtaining a copy
of this software and associated documentation files (the "Software"), to deal
in the Software without restriction, including without limitation the rights
to use, copy, modify, merge, publish, distribute, sublicense, and/or sell
copies of the Software, and to permit persons to whom the Software is
furnished to do so, subject to the following conditions:

The above copyright notice and this permission notice shall be included in all
copies or substantial portions of the Software.

THE SOFTWARE IS PROVIDED "AS IS", WITHOUT WARRANTY OF ANY KIND, EXPRESS OR
IMPLIED, INCLUDING BUT NOT LIMITED TO THE WARRANTIES OF MERCHANTABILITY,
FITNESS FOR A PARTICULAR PURPOSE AND NONINFRINGEMENT. IN NO EVENT SHALL THE
AUTHORS OR COPYRIGHT HOLDERS BE LIABLE FOR ANY CLAIM, DAMAGES OR OTHER
LIABILITY, WHETHER IN AN ACTION OF CONTRACT, TORT OR OTHERWISE, ARISING FROM,
OUT OF OR IN CONNECTION WITH THE SOFTWARE OR THE USE OR OTHER DEALINGS IN THE
SOFTWARE.
*/
