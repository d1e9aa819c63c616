"use strict";(()=>{var vn,P,Wi,Tr,Lt,Ui,Yi,ji,wr,pn,Ue,Bi,Sr,kr,Mr,xu,mn={},gn=[],wu=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,yn=Array.isArray;function Ct(t,e){for(var n in e)t[n]=e[n];return t}function $r(t){t&&t.parentNode&&t.parentNode.removeChild(t)}function Cr(t,e,n){var r,o,i,a={};for(i in e)i=="key"?r=e[i]:i=="ref"?o=e[i]:a[i]=e[i];if(arguments.length>2&&(a.children=arguments.length>3?vn.call(arguments,2):n),typeof t=="function"&&t.defaultProps!=null)for(i in t.defaultProps)a[i]===void 0&&(a[i]=t.defaultProps[i]);return dn(t,a,r,o,null)}function dn(t,e,n,r,o){var i={type:t,props:e,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:o??++Wi,__i:-1,__u:0};return o==null&&P.vnode!=null&&P.vnode(i),i}function H(t){return t.children}function he(t,e){this.props=t,this.context=e}function jt(t,e){if(e==null)return t.__?jt(t.__,t.__i+1):null;for(var n;e<t.__k.length;e++)if((n=t.__k[e])!=null&&n.__e!=null)return n.__e;return typeof t.type=="function"?jt(t):null}function ku(t){if(t.__P&&t.__d){var e=t.__v,n=e.__e,r=[],o=[],i=Ct({},e);i.__v=e.__v+1,P.vnode&&P.vnode(i),Pr(t.__P,i,e,t.__n,t.__P.namespaceURI,32&e.__u?[n]:null,r,n??jt(e),!!(32&e.__u),o),i.__v=e.__v,i.__.__k[i.__i]=i,Zi(r,i,o),e.__e=e.__=null,i.__e!=n&&Vi(i)}}function Vi(t){if((t=t.__)!=null&&t.__c!=null)return t.__e=t.__c.base=null,t.__k.some(function(e){if(e!=null&&e.__e!=null)return t.__e=t.__c.base=e.__e}),Vi(t)}function Hi(t){(!t.__d&&(t.__d=!0)&&Lt.push(t)&&!_n.__r++||Ui!=P.debounceRendering)&&((Ui=P.debounceRendering)||Yi)(_n)}function _n(){try{for(var t,e=1;Lt.length;)Lt.length>e&&Lt.sort(ji),t=Lt.shift(),e=Lt.length,ku(t)}finally{Lt.length=_n.__r=0}}function Xi(t,e,n,r,o,i,a,u,c,l,h){var p,f,d,m,b,v,y=r&&r.__k||gn,g=e.length;for(c=Mu(n,e,y,c,g),p=0;p<g;p++)(d=n.__k[p])!=null&&(f=d.__i!=-1&&y[d.__i]||mn,d.__i=p,v=Pr(t,d,f,o,i,a,u,c,l,h),m=d.__e,d.ref&&f.ref!=d.ref&&(f.ref&&Nr(f.ref,null,d),h.push(d.ref,d.__c||m,d)),b==null&&m!=null&&(b=m),4&d.__u?(c=Gi(d,c,t),f.__e&&(f.__e=null)):typeof d.type=="function"&&v!==void 0?c=v:m&&(c=m.nextSibling),d.__u&=-7);return n.__e=b,c}function Mu(t,e,n,r,o){var i,a,u,c,l,h=n.length,p=h,f=0;for(t.__k=new Array(o),i=0;i<o;i++)(a=e[i])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a=="string"||typeof a=="number"||typeof a=="bigint"||a.constructor==String?a=t.__k[i]=dn(null,a,null,null,null):yn(a)?a=t.__k[i]=dn(H,{children:a},null,null,null):a.constructor===void 0&&a.__b>0?a=t.__k[i]=dn(a.type,a.props,a.key,a.ref?a.ref:null,a.__v):t.__k[i]=a,c=i+f,a.__=t,a.__b=t.__b+1,u=null,(l=a.__i=Tu(a,n,c,p))!=-1&&(p--,(u=n[l])&&(u.__u|=2)),u==null||u.__v==null?(l==-1&&(o>h?f--:o<h&&f++),typeof a.type!="function"&&(a.__u|=4)):l!=c&&(l==c-1?f--:l==c+1?f++:(l>c?f--:f++,a.__u|=4))):t.__k[i]=null;if(p)for(i=0;i<h;i++)(u=n[i])!=null&&(2&u.__u)==0&&(u.__e==r&&(r=jt(u)),Ji(u,u));return r}function Gi(t,e,n){var r,o;if(typeof t.type=="function"){for(r=t.__k,o=0;r&&o<r.length;o++)r[o]&&(r[o].__=t,e=Gi(r[o],e,n));return e}t.__e!=e&&(e&&t.type&&!e.parentNode&&(e=jt(t)),e=n.insertBefore(t.__e,e||null));do e=e&&e.nextSibling;while(e!=null&&e.nodeType==8);return e}function Tu(t,e,n,r){var o,i,a,u=t.key,c=t.type,l=e[n],h=l!=null&&(2&l.__u)==0;if(l===null&&u==null||h&&u==l.key&&c==l.type)return n;if(r>(h?1:0)){for(o=n-1,i=n+1;o>=0||i<e.length;)if((l=e[a=o>=0?o--:i++])!=null&&(2&l.__u)==0&&u==l.key&&c==l.type)return a}return-1}function qi(t,e,n){e[0]=="-"?t.setProperty(e,n??""):t[e]=n==null?"":typeof n!="number"||wu.test(e)?n:n+"px"}function hn(t,e,n,r,o){var i,a;t:if(e=="style")if(typeof n=="string")t.style.cssText=n;else{if(typeof r=="string"&&(t.style.cssText=r=""),r)for(e in r)n&&e in n||qi(t.style,e,"");if(n)for(e in n)r&&n[e]==r[e]||qi(t.style,e,n[e])}else if(e[0]=="o"&&e[1]=="n")i=e!=(e=e.replace(Bi,"$1")),a=e.toLowerCase(),e=a in t||e=="onFocusOut"||e=="onFocusIn"?a.slice(2):e.slice(2),t.l||(t.l={}),t.l[e+i]=n,n?r?n[Ue]=r[Ue]:(n[Ue]=Sr,t.addEventListener(e,i?Mr:kr,i)):t.removeEventListener(e,i?Mr:kr,i);else{if(o=="http://www.w3.org/2000/svg")e=e.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(e!="width"&&e!="height"&&e!="href"&&e!="list"&&e!="form"&&e!="tabIndex"&&e!="download"&&e!="rowSpan"&&e!="colSpan"&&e!="role"&&e!="popover"&&e in t)try{t[e]=n??"";break t}catch{}typeof n=="function"||(n==null||n===!1&&e[4]!="-"?t.removeAttribute(e):t.setAttribute(e,e=="popover"&&n==1?"":n))}}function zi(t){return function(e){if(this.l){var n=this.l[e.type+t];if(e[pn]==null)e[pn]=Sr++;else if(e[pn]<n[Ue])return;return n(P.event?P.event(e):e)}}}function Pr(t,e,n,r,o,i,a,u,c,l){var h,p,f,d,m,b,v,y,g,T,M,R,x,O,k,Z,Q=e.type;if(e.constructor!==void 0)return null;128&n.__u&&(c=!!(32&n.__u),i=[u=e.__e=n.__e]),(h=P.__b)&&h(e);t:if(typeof Q=="function"){p=a.length;try{if(g=e.props,T=Q.prototype&&Q.prototype.render,M=(h=Q.contextType)&&r[h.__c],R=h?M?M.props.value:h.__:r,n.__c?y=(f=e.__c=n.__c).__=f.__E:(T?e.__c=f=new Q(g,R):(e.__c=f=new he(g,R),f.constructor=Q,f.render=$u),M&&M.sub(f),f.state||(f.state={}),f.__n=r,d=f.__d=!0,f.__h=[],f._sb=[]),T&&f.__s==null&&(f.__s=f.state),T&&Q.getDerivedStateFromProps!=null&&(f.__s==f.state&&(f.__s=Ct({},f.__s)),Ct(f.__s,Q.getDerivedStateFromProps(g,f.__s))),m=f.props,b=f.state,f.__v=e,d)T&&Q.getDerivedStateFromProps==null&&f.componentWillMount!=null&&f.componentWillMount(),T&&f.componentDidMount!=null&&f.__h.push(f.componentDidMount);else{if(T&&Q.getDerivedStateFromProps==null&&g!==m&&f.componentWillReceiveProps!=null&&f.componentWillReceiveProps(g,R),e.__v==n.__v||!f.__e&&f.shouldComponentUpdate!=null&&f.shouldComponentUpdate(g,f.__s,R)===!1){e.__v!=n.__v&&(f.props=g,f.state=f.__s,f.__d=!1),e.__e=n.__e,e.__k=n.__k,e.__k.some(function(gt){gt&&(gt.__=e)}),gn.push.apply(f.__h,f._sb),f._sb=[],f.__h.length&&a.push(f),u=jt(n);break t}f.componentWillUpdate!=null&&f.componentWillUpdate(g,f.__s,R),T&&f.componentDidUpdate!=null&&f.__h.push(function(){f.componentDidUpdate(m,b,v)})}if(f.context=R,f.props=g,f.__P=t,f.__e=!1,x=P.__r,O=0,T)f.state=f.__s,f.__d=!1,x&&x(e),h=f.render(f.props,f.state,f.context),gn.push.apply(f.__h,f._sb),f._sb=[];else do f.__d=!1,x&&x(e),h=f.render(f.props,f.state,f.context),f.state=f.__s;while(f.__d&&++O<25);f.state=f.__s,f.getChildContext!=null&&(r=Ct(Ct({},r),f.getChildContext())),T&&!d&&f.getSnapshotBeforeUpdate!=null&&(v=f.getSnapshotBeforeUpdate(m,b)),k=h!=null&&h.type===H&&h.key==null?Qi(h.props.children):h,u=Xi(t,yn(k)?k:[k],e,n,r,o,i,a,u,c,l),f.base=e.__e,e.__u&=-161,f.__h.length&&a.push(f),y&&(f.__E=f.__=null)}catch(gt){if(a.length=p,e.__v=null,c||i!=null){if(gt.then){for(e.__u|=c?160:128;u&&u.nodeType==8&&u.nextSibling;)u=u.nextSibling;i!=null&&(i[i.indexOf(u)]=null),e.__e=u}else if(i!=null)for(Z=i.length;Z--;)$r(i[Z])}else e.__e=n.__e;e.__k==null&&(e.__k=n.__k||[]),gt.then||Ki(e),P.__e(gt,e,n)}}else i==null&&e.__v==n.__v?(e.__k=n.__k,e.__e=n.__e):u=e.__e=Su(n.__e,e,n,r,o,i,a,c,l);return(h=P.diffed)&&h(e),128&e.__u?void 0:u}function Ki(t){t&&(t.__c&&(t.__c.__e=!0),t.__k&&t.__k.some(Ki))}function Zi(t,e,n){for(var r=0;r<n.length;r++)Nr(n[r],n[++r],n[++r]);P.__c&&P.__c(e,t),t.some(function(o){try{t=o.__h,o.__h=[],t.some(function(i){i.call(o)})}catch(i){P.__e(i,o.__v)}})}function Qi(t){return typeof t!="object"||t==null||t.__b>0?t:yn(t)?t.map(Qi):t.constructor!==void 0?null:Ct({},t)}function Su(t,e,n,r,o,i,a,u,c){var l,h,p,f,d,m,b,v=n.props||mn,y=e.props,g=e.type;if(g=="svg"?o="http://www.w3.org/2000/svg":g=="math"?o="http://www.w3.org/1998/Math/MathML":o||(o="http://www.w3.org/1999/xhtml"),i!=null){for(l=0;l<i.length;l++)if((d=i[l])&&"setAttribute"in d==!!g&&(g?d.localName==g:d.nodeType==3)){t=d,i[l]=null;break}}if(t==null){if(g==null)return document.createTextNode(y);t=document.createElementNS(o,g,y.is&&y),u&&(P.__m&&P.__m(e,i),u=!1),i=null}if(g==null)v===y||u&&t.data==y||(t.data=y);else{if(i=g=="textarea"&&y.defaultValue!=null?null:i&&vn.call(t.childNodes),!u&&i!=null)for(v={},l=0;l<t.attributes.length;l++)v[(d=t.attributes[l]).name]=d.value;for(l in v)d=v[l],l=="dangerouslySetInnerHTML"?p=d:l=="children"||l in y||l=="value"&&"defaultValue"in y||l=="checked"&&"defaultChecked"in y||hn(t,l,null,d,o);for(l in y)d=y[l],l=="children"?f=d:l=="dangerouslySetInnerHTML"?h=d:l=="value"?m=d:l=="checked"?b=d:u&&typeof d!="function"||v[l]===d||hn(t,l,d,v[l],o);if(h)u||p&&(h.__html==p.__html||h.__html==t.innerHTML)||(t.innerHTML=h.__html),e.__k=[];else if(p&&(t.innerHTML=""),Xi(e.type=="template"?t.content:t,yn(f)?f:[f],e,n,r,g=="foreignObject"?"http://www.w3.org/1999/xhtml":o,i,a,i?i[0]:n.__k&&jt(n,0),u,c),i!=null)for(l=i.length;l--;)$r(i[l]);u&&g!="textarea"||(l="value",g=="progress"&&m==null?t.removeAttribute("value"):m!=null&&(m!==t[l]||g=="progress"&&!m||g=="option"&&m!=v[l])&&hn(t,l,m,v[l],o),l="checked",b!=null&&b!=t[l]&&hn(t,l,b,v[l],o))}return t}function Nr(t,e,n){try{if(typeof t=="function"){var r=typeof t.__u=="function";r&&t.__u(),r&&e==null||(t.__u=t(e))}else t.current=e}catch(o){P.__e(o,n)}}function Ji(t,e,n){var r,o;if(P.unmount&&P.unmount(t),(r=t.ref)&&(r.current&&r.current!=t.__e||Nr(r,null,e)),(r=t.__c)!=null){if(r.componentWillUnmount)try{r.componentWillUnmount()}catch(i){P.__e(i,e)}r.base=r.__P=r.__n=null}if(r=t.__k)for(o=0;o<r.length;o++)r[o]&&Ji(r[o],e,n||typeof t.type!="function");n||$r(t.__e),t.__c=t.__=t.__e=void 0}function $u(t,e,n){return this.constructor(t,n)}function Ar(t,e,n){var r,o,i,a;e==document&&(e=document.documentElement),P.__&&P.__(t,e),o=(r=typeof n=="function")?null:n&&n.__k||e.__k,i=[],a=[],Pr(e,t=(!r&&n||e).__k=Cr(H,null,[t]),o||mn,mn,e.namespaceURI,!r&&n?[n]:o?null:e.firstChild?vn.call(e.childNodes):null,i,!r&&n?n:o?o.__e:e.firstChild,r,a),Zi(i,t,a),t.props.children=null}vn=gn.slice,P={__e:function(t,e,n,r){for(var o,i,a;e=e.__;)if((o=e.__c)&&!o.__)try{if((i=o.constructor)&&i.getDerivedStateFromError!=null&&(o.setState(i.getDerivedStateFromError(t)),a=o.__d),o.componentDidCatch!=null&&(o.componentDidCatch(t,r||{}),a=o.__d),a)return o.__E=o}catch(u){t=u}throw t}},Wi=0,Tr=function(t){return t!=null&&t.constructor===void 0},he.prototype.setState=function(t,e){var n;n=this.__s!=null&&this.__s!=this.state?this.__s:this.__s=Ct({},this.state),typeof t=="function"&&(t=t(Ct({},n),this.props)),t&&Ct(n,t),t!=null&&this.__v&&(e&&this._sb.push(e),Hi(this))},he.prototype.forceUpdate=function(t){this.__v&&(this.__e=!0,t&&this.__h.push(t),Hi(this))},he.prototype.render=H,Lt=[],Yi=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,ji=function(t,e){return t.__v.__b-e.__v.__b},_n.__r=0,wr=Math.random().toString(8),pn="__d"+wr,Ue="__a"+wr,Bi=/(PointerCapture)$|Capture$/i,Sr=0,kr=zi(!1),Mr=zi(!0),xu=0;var pe,L,Rr,to,xn=0,uo=[],U=P,eo=U.__b,no=U.__r,ro=U.diffed,io=U.__c,oo=U.unmount,so=U.__;function wn(t,e){U.__h&&U.__h(L,t,xn||e),xn=0;var n=L.__H||(L.__H={__:[],__h:[]});return t>=n.__.length&&n.__.push({}),n.__[t]}function nt(t){return xn=1,Cu(lo,t)}function Cu(t,e,n){var r=wn(pe++,2);if(r.t=t,!r.__c&&(r.__=[n?n(e):lo(void 0,e),function(u){var c=r.__N?r.__N[0]:r.__[0],l=r.t(c,u);c!==l&&(r.__N=[l,r.__[1]],r.__c.setState({}))}],r.__c=L,!L.__f)){var o=function(u,c,l){if(!r.__c.__H)return!0;var h=!1,p=r.__c.props!==u;if(r.__c.__H.__.some(function(d){if(d.__N){h=!0;var m=d.__[0];d.__=d.__N,d.__N=void 0,m!==d.__[0]&&(p=!0)}}),i){var f=i.call(this,u,c,l);return h?f||p:f}return!h||p};L.__f=!0;var i=L.shouldComponentUpdate,a=L.componentWillUpdate;L.componentWillUpdate=function(u,c,l){if(this.__e){var h=i;i=void 0,o(u,c,l),i=h}a&&a.call(this,u,c,l)},L.shouldComponentUpdate=o}return r.__N||r.__}function ot(t,e){var n=wn(pe++,3);!U.__s&&Er(n.__H,e)&&(n.__=t,n.u=e,L.__H.__h.push(n))}function de(t,e){var n=wn(pe++,4);!U.__s&&Er(n.__H,e)&&(n.__=t,n.u=e,L.__h.push(n))}function me(t){return xn=5,ft(function(){return{current:t}},[])}function ft(t,e){var n=wn(pe++,7);return Er(n.__H,e)&&(n.__=t(),n.__H=e,n.__h=t),n.__}function Pu(){for(var t;t=uo.shift();){var e=t.__H;if(t.__P&&e)try{e.__h.some(bn),e.__h.some(Or),e.__h=[]}catch(n){e.__h=[],U.__e(n,t.__v)}}}U.__b=function(t){L=null,eo&&eo(t)},U.__=function(t,e){t&&e.__k&&e.__k.__m&&(t.__m=e.__k.__m),so&&so(t,e)},U.__r=function(t){no&&no(t),pe=0;var e=(L=t.__c).__H;e&&(Rr===L?(e.__h=[],L.__h=[],e.__.some(function(n){n.__N&&(n.__=n.__N),n.u=n.__N=void 0})):(e.__h.some(bn),e.__h.some(Or),e.__h=[],pe=0)),Rr=L},U.diffed=function(t){ro&&ro(t);var e=t.__c;e&&e.__H&&(e.__H.__h.length&&(uo.push(e)!==1&&to===U.requestAnimationFrame||((to=U.requestAnimationFrame)||Nu)(Pu)),e.__H.__.some(function(n){n.u&&(n.__H=n.u,n.u=void 0)})),Rr=L=null},U.__c=function(t,e){e.some(function(n){try{n.__h.some(bn),n.__h=n.__h.filter(function(r){return!r.__||Or(r)})}catch(r){e.some(function(o){o.__h&&(o.__h=[])}),e=[],U.__e(r,n.__v)}}),io&&io(t,e)},U.unmount=function(t){oo&&oo(t);var e,n=t.__c;n&&n.__H&&(n.__H.__.some(function(r){try{bn(r)}catch(o){e=o}}),n.__H=void 0,e&&U.__e(e,n.__v))};var ao=typeof requestAnimationFrame=="function";function Nu(t){var e,n=function(){clearTimeout(r),ao&&cancelAnimationFrame(e),setTimeout(t)},r=setTimeout(n,35);ao&&(e=requestAnimationFrame(n))}function bn(t){var e=L,n=t.__c;typeof n=="function"&&(t.__c=void 0,n()),L=e}function Or(t){var e=L;t.__c=t.__(),L=e}function Er(t,e){return!t||t.length!==e.length||e.some(function(n,r){return n!==t[r]})}function lo(t,e){return typeof e=="function"?e(t):e}var Au=Symbol.for("preact-signals");function Sn(){if(Pt>1)Pt--;else{var t,e=!1;for((function(){var o=Mn;for(Mn=void 0;o!==void 0;){var i=o.S;if(i.v===o.v)for(var a=i.t;a!==void 0;a=a.x)a.i===o.i&&(a.i=i.i);o=o.o}})();qe!==void 0;){var n=qe;for(qe=void 0,kn++;n!==void 0;){var r=n.u;if(n.u=void 0,n.f&=-3,!(8&n.f)&&fo(n))try{n.c()}catch(o){e||(t=o,e=!0)}n=r}}if(kn=0,Pt--,e)throw t}}function xt(t){if(Pt>0)return t();Fr=++Ru,Pt++;try{return t()}finally{Sn()}}var He,D=void 0;function Bt(t){var e=D,n=He;D=void 0,He=void 0;try{return t()}finally{D=e,He=n}}var qe=void 0,Pt=0,kn=0,Ru=0,Fr=0,Mn=void 0,Tn=0;function co(t){if(D!==void 0){var e=t.n;if(e===void 0||e.t!==D)return e={i:0,S:t,p:D.s,n:void 0,t:D,e:void 0,x:void 0,r:e},D.s!==void 0&&(D.s.n=e),D.s=e,t.n=e,32&D.f&&t.S(e),e;if(e.i===-1)return e.i=0,e.n!==void 0&&(e.n.p=e.p,e.p!==void 0&&(e.p.n=e.n),e.p=D.s,e.n=void 0,D.s.n=e,D.s=e),e}}function z(t,e){this.v=t,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=e?.watched,this.Z=e?.unwatched,this.name=e?.name}z.prototype.brand=Au;z.prototype.h=function(){return!0};z.prototype.S=function(t){var e=this,n=this.t;n!==t&&t.e===void 0&&(t.x=n,this.t=t,n!==void 0?n.e=t:Bt(function(){var r;(r=e.W)==null||r.call(e)}))};z.prototype.U=function(t){var e=this;if(this.t!==void 0){var n=t.e,r=t.x;n!==void 0&&(n.x=r,t.e=void 0),r!==void 0&&(r.e=n,t.x=void 0),t===this.t&&(this.t=r,r===void 0&&Bt(function(){var o;(o=e.Z)==null||o.call(e)}))}};z.prototype.subscribe=function(t){var e=this;return Xt(function(){var n=e.value;Bt(function(){return t(n)})},{name:"sub"})};z.prototype.valueOf=function(){return this.value};z.prototype.toString=function(){return this.value+""};z.prototype.toJSON=function(){return this.value};z.prototype.peek=function(){var t=this;return Bt(function(){return t.value})};Object.defineProperty(z.prototype,"value",{get:function(){var t=co(this);return t!==void 0&&(t.i=this.i),this.v},set:function(t){if(t!==this.v){if(kn>100)throw new Error("Cycle detected");(function(n){Pt!==0&&kn===0&&n.l!==Fr&&(n.l=Fr,Mn={S:n,v:n.v,i:n.i,o:Mn})})(this),this.v=t,this.i++,Tn++,Pt++;try{for(var e=this.t;e!==void 0;e=e.x)e.t.N()}finally{Sn()}}}});function $(t,e){return new z(t,e)}function fo(t){for(var e=t.s;e!==void 0;e=e.n)if(e.S.i!==e.i||!e.S.h()||e.S.i!==e.i)return!0;return!1}function ho(t){for(var e=t.s;e!==void 0;e=e.n){var n=e.S.n;if(n!==void 0&&(e.r=n),e.S.n=e,e.i=-1,e.n===void 0){t.s=e;break}}}function po(t){for(var e=t.s,n=void 0;e!==void 0;){var r=e.p;e.i===-1?(e.S.U(e),r!==void 0&&(r.n=e.n),e.n!==void 0&&(e.n.p=r)):n=e,e.S.n=e.r,e.r!==void 0&&(e.r=void 0),e=r}t.s=n}function Vt(t,e){z.call(this,void 0,e),this.x=t,this.s=void 0,this.g=Tn-1,this.f=4}Vt.prototype=new z;Vt.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===Tn))return!0;if(this.g=Tn,this.f|=1,this.i>0&&!fo(this))return this.f&=-2,!0;var t=D;try{ho(this),D=this;var e=this.x();(16&this.f||this.v!==e||this.i===0)&&(this.v=e,this.f&=-17,this.i++)}catch(n){this.v=n,this.f|=16,this.i++}return D=t,po(this),this.f&=-2,!0};Vt.prototype.S=function(t){if(this.t===void 0){this.f|=36;for(var e=this.s;e!==void 0;e=e.n)e.S.S(e)}z.prototype.S.call(this,t)};Vt.prototype.U=function(t){if(this.t!==void 0&&(z.prototype.U.call(this,t),this.t===void 0)){this.f&=-33;for(var e=this.s;e!==void 0;e=e.n)e.S.U(e)}};Vt.prototype.N=function(){if(!(2&this.f)){this.f|=6;for(var t=this.t;t!==void 0;t=t.x)t.t.N()}};Object.defineProperty(Vt.prototype,"value",{get:function(){if(1&this.f)throw new Error("Cycle detected");var t=co(this);if(this.h(),t!==void 0&&(t.i=this.i),16&this.f)throw this.v;return this.v}});function Nt(t,e){return new Vt(t,e)}function mo(t){var e=t.j;if(t.j=void 0,typeof e=="function"){Pt++;var n=D;D=void 0;try{e()}catch(r){throw t.x=void 0,t.f&=-2,t.f|=8,Dr(t),r}finally{D=n,Sn()}}}function Dr(t){for(var e=t.s;e!==void 0;e=e.n)e.S.U(e);t.s=void 0,mo(t)}function Ou(t){if(D!==this)throw new Error("Out-of-order effect");po(this),D=t,this.f&=-2;try{8&this.f&&Dr(this)}finally{Sn()}}function ge(t,e){this.x=t,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=e?.name,He&&He.push(this)}ge.prototype.c=function(){var t=this.S();try{if(8&this.f||this.x===void 0)return;var e=this.x();typeof e=="function"&&(this.j=e)}finally{t()}};ge.prototype.S=function(){if(1&this.f)throw new Error("Cycle detected");this.f|=1,this.f&=-9,mo(this),ho(this),Pt++;var t=D;return D=this,Ou.bind(this,t)};ge.prototype.N=function(){2&this.f||(this.f|=2,this.u=qe,qe=this)};ge.prototype.d=function(){this.x=void 0,this.f|=8,1&this.f||Dr(this)};ge.prototype.dispose=function(){this.d()};function Xt(t,e){var n=new ge(t,e);try{n.c()}catch(o){throw n.d(),o}var r=n.d.bind(n);return r[Symbol.dispose]=r,r}var go,Cn,$n,Fu=typeof window<"u"&&!!window.__PREACT_SIGNALS_DEVTOOLS__;var _o=[];Xt(function(){go=this.N})();function Gt(t,e){P[t]=e.bind(null,P[t]||function(){})}function ze(t){if($n){var e=$n;$n=void 0,e()}$n=t&&t.S()}function vo(t){var e=this,n=t.data,r=Lu(n);r.name="ReactiveDom",r.value=n;var o=ft(function(){for(var u=e,c=e.__v;c=c.__;)if(c.__c){c.__c.__$f|=4;break}var l=Nt(function(){var d=r.value.value;return d===0?0:d===!0?"":d||""}),h=Nt(function(){return!Array.isArray(l.value)&&!Tr(l.value)}),p=Xt(function(){if(this.N=yo,h.value){var d=l.value;u.__v&&u.__v.__e&&u.__v.__e.nodeType===3&&(u.__v.__e.data=d)}}),f=e.__$u.d;return e.__$u.d=function(){p(),f.call(this)},[h,l]},[]),i=o[0],a=o[1];return i.value?a.peek():a.value}vo.displayName="ReactiveTextNode";Object.defineProperties(z.prototype,{constructor:{configurable:!0,value:Cr(H,null).constructor},type:{configurable:!0,value:vo},props:{configurable:!0,get:function(){var t=this;return{data:{get value(){return t.value}}}}},__b:{configurable:!0,value:1}});Gt("__b",function(t,e){if(ze(),Cn=void 0,typeof e.type=="string"){var n,r=e.props;for(var o in r)if(o!=="children"){var i=r[o];i instanceof z&&(n||(e.__np=n={}),n[o]=i,r[o]=i.peek())}}t(e)});Gt("__r",function(t,e){if(t(e),e.type!==H){ze();var n,r=e.__c;r&&(r.__$f&=-2,(n=r.__$u)===void 0&&(r.__$u=n=(function(o,i){var a;return Xt(function(){a=this},{name:i}),a.c=o,a})((function(o){return function(){var i;Fu&&((i=this.y)==null||i.call(this)),o.__$f|=1,o.setState({})}})(r),typeof e.type=="function"?e.type.displayName||e.type.name:""))),Cn=r,ze(n)}});Gt("__e",function(t,e,n,r){ze(),Cn=void 0,t(e,n,r)});Gt("diffed",function(t,e){ze(),Cn=void 0;var n;if(typeof e.type=="string"&&(n=e.__e)){var r=e.__np,o=e.props,i=n.U;if(i)for(var a in i){var u=i[a];u===void 0||r&&a in r||(u.d(),i[a]=void 0)}if(r){i||(i={},n.U=i);for(var c in r){var l=i[c],h=r[c];l===void 0?(l=Du(n,c,h,o),i[c]=l):l.o(h,o)}}}t(e)});function Du(t,e,n,r){var o=e in t&&t.ownerSVGElement===void 0,i=$(n);return{o:function(a,u){i.value=a,r=u},d:Xt(function(){this.N=yo;var a=i.value.value;r[e]!==a&&(r[e]=a,o?t[e]=a:a!=null&&(a!==!1||e[4]==="-")?t.setAttribute(e,a):t.removeAttribute(e))})}}Gt("unmount",function(t,e){if(typeof e.type=="string"){var n=e.__e;if(n){var r=n.U;if(r){n.U=void 0;for(var o in r){var i=r[o];i&&i.d()}}}var a=e.__np;if(a){var u=e.props;for(var c in a)u[c]=a[c]}e.__np=void 0}else{var l=e.__c;if(l){l.__$f|=8;var h=l.__$u;h&&(l.__$u=void 0,h.d());var p=l.__$m;if(p){l.__$m=void 0;for(var f;f=p.pop();)f[Symbol.dispose]&&f[Symbol.dispose]()}}}t(e)});Gt("__k",function(t){return Bt(t)});Gt("__h",function(t,e,n,r){r<3&&(e.__$f|=2),t(e,n,r)});he.prototype.shouldComponentUpdate=function(t,e){if(this.__R)return!0;var n=this.__$u,r=n&&n.s!==void 0;for(var o in e)return!0;if(this.__f||typeof this.u=="boolean"&&this.u===!0){var i=2&this.__$f;if(!(r||i||4&this.__$f)||1&this.__$f)return!0}else if(!(r||4&this.__$f)||3&this.__$f)return!0;for(var a in t)if(a!=="__source"&&t[a]!==this.props[a])return!0;for(var u in this.props)if(!(u in t))return!0;return!1};function Lu(t,e){return ft(function(){return $(t,e)},[])}var Iu=function(t){queueMicrotask(function(){queueMicrotask(t)})};function Uu(){xt(function(){for(var t;t=_o.shift();)go.call(t)})}function yo(){_o.push(this)===1&&(P.requestAnimationFrame||Iu)(Uu)}var J=document.getElementById("index-0")!==null;async function bo(t){let e=atob(document.getElementById(t)?.textContent??""),n=Uint8Array.from(e,r=>r.charCodeAt(0));return new Response(new Blob([n]).stream().pipeThrough(new DecompressionStream("deflate"))).json()}var Lr=new Map;function xo(t,e){return Lr.has(t)||Lr.set(t,e()),Lr.get(t)}var Pn=t=>xo(t,()=>bo(t));function wo(t,e){if(Array.isArray(e))return e[0];let n=Array.isArray(t)?[...t]:{...t};for(let[r,o]of Object.entries(e))o===0?delete n[r]:n[r]=wo(n[r],o);return n}async function Hu(t){let e;return(await bo(`frames-${t}`)).map(([n,r])=>(e=wo(e,r),[n,e]))}async function qu(t,e){let n=Math.min(Math.max(e,t.from_us),t.until_us),r=t.frames_us.findLastIndex(i=>i<=n);return{...(await xo(`frames-${r}`,()=>Hu(r))).findLast(([i])=>i<=n)?.[1],at_us:n,wall_us:n+t.wall_offset_us,begin_us:t.from_us,read_us:t.until_us,end_us:t.until_us}}async function zu(t,e,n){let r=a=>Math.floor((Math.min(Math.max(a,t.from_us),t.until_us)-t.from_us)/t.messages_us),o=[];for(let a=r(e);a<=r(n);a++){let u=a===r(e)?-1/0:t.from_us+a*t.messages_us;o.push(...(await Pn(`messages-${a}`)).filter(c=>c.sent_us>=u))}let i=a=>Math.max(a.sent_us,a.due_us??0,a.received_us??0,a.delayed_until_us??0);return o.filter(a=>a.sent_us<=n&&i(a)>=e)}async function Wu(t,e,n=1/0){let r=(await Pn("stops-0"))[t];return e!==void 0?r.find(o=>o>e)??null:r.findLast(o=>o<n)??null}var Yu={cluster:null,cuts:!1,power:!1,machines:!1,power_hints:{},cannot_break:"this is a replay",simulated:!1};async function ko(t,e){let n=await Pn("index-0"),r=e;switch(t){case"session":return Yu;case"site":case"course":case"verdict":return n[t];case"frame":return qu(n,r.at_us??1/0);case"messages":return{messages:await zu(n,r.from_us,r.until_us)};case"stop":return{at_us:await Wu(r.kind,r.after_us,r.before_us)};default:throw new Error("a replay does not hold this")}}async function Mo(t){let e=await Pn("calls-0"),n=i=>t.includes(i)?t[t.indexOf(i)+1]:void 0,[r,o]=[n("--call"),n("--before")];if(r){let i=e.rows.find(a=>`${a.RecoveryKey}`===r);if(!i)throw new Error("This replay does not hold that call.");return{story:e.stories[`${i.CallReferenceID}`]}}return o?{rows:e.rows.filter(a=>Number(a.WallUs)<=Date.parse(o)*1e3).slice(-Number(n("--tail")))}:e}var Nn=new URLSearchParams(location.hash.slice(1));function ju(){let t=Nn.get("token")??sessionStorage.getItem("token")??"";return sessionStorage.setItem("token",t),Nn.delete("token"),history.replaceState(null,"",`#${Nn}`),t}var Ir=J?"":ju(),tt=$(Object.fromEntries(Nn));addEventListener("hashchange",()=>{let t=new URLSearchParams(location.hash.slice(1));t.has("token")?location.reload():tt.value=Object.fromEntries(t)});function An(t){return`${new URLSearchParams(Object.entries(t).filter(([,e])=>e!==void 0))}`}var W=t=>`#${An(t)}`;var q=$(null),Rn=$("");function _e(t){let e=q.peek()?.power_hints??{};return Object.hasOwn(e,t)?e[t]:void 0}function On(){let t="The server of this page does not answer.",e="What it shows is out of date. After `rehome down` and `rehome up`, run `rehome open` again.";if(!q.peek()?.machines)return`${t} ${e} If the recorder was killed, run \`rehome start recorder\`.`;let n=_e(Rn.peek()),r=n?` If it ran on the machine of ${Rn.peek()}, run \`${n}\`.`:"";return`${t}${r} While the cluster is up, \`rehome open\` starts the server and prints its address.`}var En=(t,e={})=>`api/v1/${t}?${An({...e,token:Ir})}`;async function To(t){try{let e=await fetch(t);return e.ok?(await e.body?.cancel(),""):(await e.json()).error}catch{return""}}async function j(t,e={},n={}){if(J)return await ko(t,e);let r={Authorization:`Bearer ${Ir}`},o=await fetch(`api/v1/${t}?${An(e)}`,{...n,headers:r}).catch(()=>{throw new Error(On())}),i=await o.json();if(!o.ok)throw new Error(i.error);return i}var Ur=(t,e)=>j(t,{},{method:"POST",body:JSON.stringify(e)});async function ht(...t){if(J)return await Mo(t);let e=await Ur("commands",t);if(e.exit!==0&&e.output===null)throw new Error(e.said.replace(/^rehome: /,""));return e.output}var It=t=>t instanceof Error?t.message:`${t}`;function et(t,e,n=0){let[r,o]=nt({});return ot(()=>{let i=!0,a=setTimeout(()=>e().then(u=>i&&o({value:u}),u=>i&&o({error:It(u)})),n);return()=>{i=!1,clearTimeout(a)}},[t]),r}var st=$(null);var Bu=["add","remove","snapshot"],We=$(null),Fn=t=>`${t.changes.value} ${t.head.value?.at_us}`,Hr=t=>et(`${t.changes.value}`,async()=>t.simulated?j("sim"):void 0).value;function So(t){let[e="",n="",r=""]=t,o=u=>t.includes(u)?t[t.indexOf(u)+1]:void 0,[i,a]=[o("--service"),o("--net")];switch(e){case"kill":return{step:"break",target:n,how:o("--how")??"crash",...i&&{service:i}};case"start":return{step:"heal",target:n};case"partition":return{step:"cut",sides:n,one_way:t.includes("--one-way"),...a&&{net:a}};case"forward":return{step:"write",target:o("--node")??""};case"phone":return{step:"register"};case"raft":return{step:n==="timeout"?"time_out":n,target:r};default:return{step:e}}}function ve(t,e){return t.inOrder(async()=>{await t.send("act",{after_us:t.now,action:e});let n=Bu.includes(e.step)&&!t.playing.peek();st.value=n?{text:"The order is given. Play, or step, to see what follows.",tone:"neutral"}:null})}function Dn(t,e){return t.playing.value=!1,t.inOrder(async()=>{await t.send("open",{lesson:e}),st.value=null,location.hash=W({view:"raft"})})}function Ye(t){return t.playing.value=!1,t.inOrder(async()=>{if(We.peek()?.state!==Fn(t)){let e=await t.send("save",{});We.value={...e,state:Fn(t)}}return We.peek()})}var Vu=0;function s(t,e,n,r,o,i){e||(e={});var a,u,c=e;if("ref"in c)for(u in c={},e)u=="ref"?a=e[u]:c[u]=e[u];var l={type:t,props:c,key:n,ref:a,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:--Vu,__i:-1,__u:0,__source:o,__self:i};if(typeof t=="function"&&(a=t.defaultProps))for(u in a)c[u]===void 0&&(c[u]=a[u]);return P.vnode&&P.vnode(l),l}var qr=$(0),je=t=>["rehome",...t.filter(e=>e!=="--no-wait").map(e=>e.includes(" ")?`'${e}'`:e)].join(" ");async function Xu(t){st.value={text:`Running ${je(t)} \u2026`,tone:"neutral"};try{let{verdict:e,summary:n,run:r}=await ht(...t)??{};st.value=e?{text:`Verdict: ${e}. ${n}`,tone:e,run:r?.split("/").pop()}:null}catch(e){st.value={text:It(e),tone:"fail"}}qr.value++}async function Gu(t){let e=await navigator.clipboard?.writeText(je(t)).then(()=>!0,()=>!1);st.value={text:`${e?"Copied":"The command is"}: ${je(t)}`,tone:"neutral"}}var B=()=>tt.value.run&&tt.value.view!=="runs"?"this is a recorded run":q.value?.cannot_break??"";function V({playback:t,label:e,words:n,lacks:r,before:o}){let i=B()||r;return t?.simulated?s("button",{type:"button",class:"simulated",disabled:!!i,title:i||void 0,onClick:()=>{o?.(),ve(t,So(n))},children:e}):s("span",{class:"action",children:[s("button",{type:"button",disabled:!!i,title:i||je(n),onClick:()=>{t?.follow(),o?.(),Xu(n)},children:e}),s("button",{type:"button",title:"Copy as command","aria-label":`Copy as command: ${je(n)}`,onClick:()=>Gu(n),children:"\u2750"})]})}function $o(){let t=st.value;return s("output",{children:t&&s("p",{class:`notice ${t.tone}`,children:[s("span",{children:[t.text," ",t.run&&s("a",{href:W({run:t.run}),children:"Open the run"})]}),s("button",{type:"button","aria-label":"Dismiss",onClick:()=>{st.value=null},children:"\u2715"})]})})}var At=t=>t.toLocaleString("en"),pt=(t,e)=>`${At(t)} ${e}${t===1?"":"s"}`;function E(t){let e=Math.max(t,0)/1e6;return e<1?`${Math.floor(e*1e3)} ms`:e<120?`${e.toFixed(e<10?1:0)} s`:e<7200?`${Math.floor(e/60)} min`:`${(e/3600).toFixed(1)} h`}function wt(t,e,n=0){return new Date(Math.round((t.wall_us-t.at_us+e)/1e3)).toISOString().slice(11,n?20+n:19)}var dt=t=>["down","hung","unreachable"].includes(t);function Ut(t){return dt(t)?"fail":t==="impaired"||t==="candidate"?"inconclusive":t==="leader"||t==="active"?"pass":"neutral"}var zr=t=>`n${t%9}`,kt=t=>`var(--${zr(t)})`;var Co=46;function Po({from:t,to:e}){let n=e>t?-7:7;return s("path",{d:`M${t} 10H${e}l${n} -3v6L${e} 10`})}function No({call:t,playback:e,frame:n}){let{value:r,error:o}=et(t,()=>ht("tcd","--call",t,...e.run?["--run",e.run]:[]));if(!r)return s("p",{class:"soft",children:o??"Reading the events of this call \u2026"});let i=[...new Set(r.story.flatMap(l=>[l.sip_device,l.process]).filter(l=>l&&l!=="guest"))],a=l=>(i.indexOf(l)+.5)*Co,u=l=>a(l?.process),c=l=>Date.parse(l?.at??"")*1e3;return s("table",{class:"ladder",children:[s("thead",{children:s("tr",{children:[s("th",{class:"n",children:"Later by"}),s("th",{children:i.map(l=>s("span",{title:l??"",children:l},l))}),s("th",{})]})}),s("tbody",{children:r.story.map((l,h,p)=>{let f=u(p.findLast((m,b)=>b<h&&u(m)>0)??l),d=c(l)-c(p[h-1]??l);return s("tr",{class:l.kind==="fault"?"worst":"",children:[s("td",{class:"n",children:l.at&&s("button",{type:"button",title:"Wind to this step",onClick:()=>e.pauseAt(c(l)-n.wall_us+n.at_us+1e3),children:["+",E(d)]})}),s("td",{class:"rungs",style:{width:`${i.length*Co}px`},children:[l.sip_device&&s("svg",{"aria-label":l.sip_device,children:l.kind==="sip_sent"?s(Po,{from:u(l),to:a(l.sip_device)}):s(Po,{from:a(l.sip_device),to:u(l)})}),u(l)>0&&!l.sip_device&&s("svg",{"aria-label":l.process??"",children:[s("path",{d:`M${f} 10H${u(l)}`}),s("circle",{cx:u(l),cy:10,r:4})]})]}),s("td",{children:l.text})]},h)})})]})}var Ao={DigitsDialed:"Dialled",AgentPeripheralNumber:"Agent",CallDisposition:"Disposition",Duration:"Seconds",FailCause:"Cut by"},Ro={ok:"pass",truncated:"inconclusive",split:"inconclusive",unseen:"inconclusive",lost:"fail",duplicate:"fail",unexplained:"fail"};function Ku({of:t,round:e,explain:n}){let{value:r,error:o}=et(`${e}`,()=>ht("tcd","--tail","1","--check",...t));return r?s("details",{class:"ledger",children:[s("summary",{children:[Object.entries(Ro).map(([i,a])=>s("span",{class:`pill ${r.ledger[i]?a:"neutral"}`,children:[At(Number(r.ledger[i]))," ",i]},i)),r.ledger.inconclusive&&` Inconclusive: ${r.ledger.inconclusive}`]}),Object.keys(Ro).map(i=>s("p",{children:[s("b",{children:i}),": ",n(i,"class of the ledger")]},i))]}):s("p",{class:"soft",children:o??"Checking every call against its record \u2026"})}var Oo=(t,e,n)=>n(`${e}`,t);function Zu({rows:t,explain:e}){return s("table",{class:"rows",children:[s("thead",{children:s("tr",{children:[s("th",{title:e("DateTime","column"),children:"Written"}),Object.entries(Ao).map(([n,r])=>s("th",{title:`${n}, ${e(n,"column")}`,children:r},n))]})}),s("tbody",{children:t.toReversed().map(n=>s("tr",{class:n.FailCause?"worst":"","aria-current":`${n.RecoveryKey}`===tt.value.call,children:[s("td",{children:s("a",{href:W({...tt.value,call:`${n.RecoveryKey}`}),children:new Date(Number(n.WallUs)/1e3).toISOString().slice(11,23)})}),Object.keys(Ao).map(r=>s("td",{children:[n[r]??"\u2013"," ",s("span",{class:"soft",children:Oo(r,n[r],e)})]},r))]},n.RecoveryKey))})]})}function Qu({playback:t,frame:e,round:n,refresh:r}){let o=t.run?["--run",t.run]:[],i=new Date(e.wall_us/1e3).toISOString(),a=et("",()=>ht("explain")).value?.words,u=(f,d)=>a?.findLast(m=>m.word===f&&m.kind===d)?.text?.replace("of a record: ",""),{value:c,error:l}=et(i,()=>ht("tcd","--tail","100","--before",i,...o),200),h=tt.value.call??c?.rows.at(-1)?.RecoveryKey?.toString(),p=c?.rows.find(f=>`${f.RecoveryKey}`===h);return s("div",{class:"halves calls",children:[s("section",{children:[s("h2",{children:["Ledger ",s("small",{children:"every leg of the whole run against its record"})]}),s(Ku,{of:o,round:n,explain:u}),s("h2",{children:["Records ",s("small",{children:["the last 100 until ",i.slice(11,19)]}),!t.recorded&&s("button",{type:"button",onClick:r,children:"Refresh"})]}),c?.rows.length?s(Zu,{rows:c.rows,explain:u}):s("p",{class:"soft",children:l??(c&&"There is no record yet.")})]}),s("section",{children:[s("h2",{children:["One call ",s("small",{children:"click the time of a record for another"})]}),h&&s(No,{call:h,playback:t,frame:e}),p&&s("h2",{children:"Its record"}),s("table",{class:"record",children:s("tbody",{children:Object.entries(p??{}).map(([f,d])=>s("tr",{children:[s("td",{children:s("b",{children:f})}),s("td",{children:d??"\u2013"}),s("td",{class:"soft",children:Oo(f,d,u)??u(f,"column")})]},f))})})]})]})}function Ju({playback:t}){let e=async()=>{let n=(await Ye(t))?.run;n&&(location.hash=W({view:"calls",run:n}))};return s("section",{children:[s("p",{children:"The call records of a simulation are read from its saved run."}),s("p",{children:s("button",{type:"button",class:"primary",disabled:!t.drives,onClick:e,children:"Save the run, and show its calls"})})]})}function Eo({playback:t,frame:e}){let[n,r]=nt(0),o=t.playing.value||t.at.value===null&&!t.recorded;return ft(()=>t.simulated?s(Ju,{playback:t}):s(Qu,{playback:t,frame:e,round:n,refresh:()=>r(n+1)}),[n,o||e.at_us])}var Ht=t=>t<65?-1:(t&31)-1,Be=t=>t===33||t>=65&&t<97;var Ln=t=>t===45;function Fo({site:t,frame:e}){let n={idle:0,talking:0,guests:new Map,groups:new Map},r=0;for(let o of t.phones){let i=n.groups.get(o.group)??[];n.groups.set(o.group,i);for(let a=r+o.count;r<a;r++){let u=e.phones.charCodeAt(r),c=Ht(u);Ln(u)||(c<0?n[Be(u)?"talking":"idle"]++:i[c]=(i[c]??0)+1,c>=0&&c!==o.home&&n.guests.set(c,(n.guests.get(c)??0)+1))}}return n}var Do=(t,e)=>t.replace(/\d+$/,n=>`${BigInt(n)+BigInt(e)}`.padStart(n.length,"0"));var Lo=900,Wr=4,el=6,Yr=class{constructor(e,n){this.canvas=e;this.homes=n.phones.flatMap(r=>Array(r.count).fill(r.home)),this.moved=new Float64Array(this.homes.length).fill(-1/0),this.painted=new Uint16Array(this.homes.length)}phones="";homes;moved;painted;tiles=new Map;image=null;size=1;columns=1;animation=0;fit=()=>{let e=Math.max(this.homes.length,1),n=Math.max(1,Math.floor(this.canvas.clientWidth*devicePixelRatio)),r=Math.floor(this.canvas.clientHeight*devicePixelRatio);for(this.size=Math.min(n,Math.floor(44*devicePixelRatio));this.size>1&&Math.floor(n/this.size)*Math.floor(r/this.size)<e;)this.size--;this.columns=Math.floor(n/this.size),this.canvas.width=n,this.canvas.height=Math.max(r,Math.ceil(e/this.columns)*this.size),this.image=new ImageData(n,this.canvas.height),this.tiles.clear(),this.painted.fill(0),this.paint()};show(e){let n=performance.now(),r=matchMedia("(prefers-reduced-motion: reduce)").matches;for(let o=0;o<this.phones.length&&!r;o++)Ht(e.charCodeAt(o))!==Ht(this.phones.charCodeAt(o))&&(this.moved[o]=n);this.phones=e,this.paint()}indexAt(e,n){let[r,o]=[e,n].map(i=>Math.floor(i*devicePixelRatio/this.size));return r<this.columns?o*this.columns+r:1/0}tile(e,n,r){let{size:o}=this,i=new OffscreenCanvas(o,o).getContext("2d",{willReadFrequently:!0}),a=h=>getComputedStyle(this.canvas).getPropertyValue(`--${h}`),u=Ht(e),c=o-(o>3?Math.ceil(o/9):0),l=o>=el;return Ln(e)?(i.strokeStyle=a("soft"),i.strokeRect(.5,.5,c-1,c-1),new Uint32Array(i.getImageData(0,0,o,o).data.buffer)):(i.fillStyle=i.strokeStyle=a(u<0?"fail":zr(u)),i.lineWidth=c/4,u<0&&l&&!Be(e)?i.stroke(new Path2D(`M1 1L${c-1} ${c-1}M1 ${c-1}L${c-1} 1`)):u<0&&l?i.fill(new Path2D(`M0 ${c}H${c}L${c/2} 0Z`)):i.roundRect(0,0,c,c,l?c/(n?2:7):0),i.fill(),i.fillStyle=a("flare"),i.globalAlpha=.8*r/Wr,i.fill(),i.globalAlpha=l?1:.4,i.fillStyle=a("card"),i.beginPath(),Be(e)&&u>=0&&i.arc(c/2,c/2,l?c/5:c,0,7),i.fill(),new Uint32Array(i.getImageData(0,0,o,o).data.buffer))}paint=()=>{let{image:e,size:n,columns:r}=this;if(!e)return;let o=new Uint32Array(e.data.buffer),i=performance.now(),a=!1;for(let u=0;u<this.phones.length;u++){let c=this.phones.charCodeAt(u),l=Ht(c)!==this.homes[u],h=Ht(c)<0?0:Math.max(0,Math.ceil(Wr*(1-(i-(this.moved[u]??0))/Lo))),p=c|+l<<7|h<<8;if(a||=h>0,this.painted[u]===p)continue;this.painted[u]=p;let f=this.tiles.get(p)??this.tile(c,l,h);this.tiles.set(p,f);let d=(Math.floor(u/r)*e.width+u%r)*n;for(let m=0;m<n;m++)o.set(f.subarray(m*n,(m+1)*n),d+m*e.width)}this.canvas.getContext("2d")?.putImageData(e,0,0),clearTimeout(this.animation),a&&(this.animation=setTimeout(this.paint,Lo/Wr/2))}};function nl({site:t,frame:e},n){let r=e.phones.charCodeAt(n),o=n;for(let i of t.phones){if(o<i.count){let a=t.processes[Ht(r)]?.name??(Ln(r)?"not registered":"no server");return`${i.sip?"SIP phone":"Phone"} ${Do(i.number,o)}: ${a}${Be(r)?", in a call":""}`}o-=i.count}return""}function In(t){let{site:e,frame:n}=t,r=me(null),o=me();de(()=>{let u=r.current;o.current=new Yr(u,e);let{fit:c}=o.current,l=new ResizeObserver(c),h=matchMedia("(prefers-color-scheme: dark)");return l.observe(u),h.addEventListener("change",c),()=>{l.disconnect(),h.removeEventListener("change",c)}},[e]),de(()=>o.current?.show(n.phones),[e,n.phones]);let i=n.phones.split("-").length-1,a=n.processes.reduce((u,c)=>u-(c.serves?c.phones:0),n.phones.length-i);return s("div",{class:"carpet",children:[s("p",{class:"shares",children:[n.processes.map((u,c)=>u.serves&&u.phones>0&&s("span",{children:[s("i",{style:{background:kt(c)}}),s("b",{children:At(u.phones)})," on ",u.name]},u.name)),a>0&&s("span",{children:[s("i",{class:"lost"}),s("b",{children:At(a)})," without a server"]}),i>0&&s("span",{children:[pt(i,"SIP phone")," not registered"]})]}),s("div",{children:s("canvas",{ref:r,role:"img","aria-label":`${pt(n.phones.length,"phone")}, one cell each`,onPointerMove:u=>{u.currentTarget.title=nl(t,o.current?.indexAt(u.offsetX,u.offsetY)??1/0)}})}),s("p",{class:"key",children:[s("span",{children:"\u25A0 at home"}),s("span",{children:"\u25CF on a backup"}),s("span",{children:"\u25A3 in a call"}),s("span",{children:"\u2715 no server"}),s("span",{children:"\u25B2 no server, call goes on"}),e.phones.some(u=>u.sip)&&s("span",{children:"\u25A1 SIP, not registered"})]})]})}var Io=15e5;function Uo(t,e,n,r){let o=(u,c)=>c.some(l=>u.includes(l)),[i,a]=t.sides;return t.kind==="unplug"?o(i,n)||o(i,r):!t.detail.startsWith("partition")||t.detail.includes("private")!==(e.kind==="private")?!1:o(i,n)&&o(a,r)||!t.detail.includes("one-way")&&o(a,n)&&o(i,r)}function rl({wire:t,frame:e,census:n}){let r=e.processes.findIndex(m=>m.name===t.to),o=e.processes[r],i=e.processes.find(m=>t.from.includes(m.name)),a=e.faults.some(m=>Uo(m,t,t.from,[t.to])),u=e.faults.some(m=>Uo(m,t,[t.to],t.from));if(!o||t.kind==="far"&&!a&&!u)return null;if(a||u)return s("g",{class:`cut ${a&&u?"":"one-way"}`,children:[s("title",{children:a&&u?"cut":`cut one way: ${a?t.to:t.box} hears nothing`}),s("path",{d:t.path,pathLength:100,"stroke-dasharray":`${a?0:50} ${a&&u?100:50} ${u?0:50} 100`}),s("path",{class:"trace",d:t.path}),s("path",{class:"cross",d:"M-4-4l8 8m0-8l-8 8",style:{offsetPath:`path("${t.path}")`}})]});let c=dt(o.standing)||dt(i?.standing??""),l=t.kind==="home"||t.kind==="backup",h=t.kind==="cti"?o:t.kind==="controller"?i:void 0,p=m=>n.groups.get(m)?.[r]!==void 0,f=!c&&(l?t.groups.some(p):h?.standing==="active"),d=t.groups.some(m=>e.at_us-(o.registered_us[m]??-1/0)<Io);return s("g",{class:`link ${t.kind} ${f?"used":c?"dead":""}`,style:{color:l?kt(r):void 0},children:[s("path",{d:t.path}),f&&(d||e.at_us-Math.min(o.call_us,(h??o).call_us)<Io)&&s("path",{class:d?"registrations":"calls",d:t.path,"stroke-dashoffset":-(e.at_us/25e3%16)})]})}var il={"Unified CM":"Call servers",PG:"Peripheral Gateway"};function ol({box:t,frame:e,chosen:n,choose:r}){let o=e.processes.findIndex(c=>c.name===t.name),i=e.processes[o];if(!i)return null;let a=i.standing==="impaired"?i.why:i.standing==="leader"?`leader, term ${i.raft?.term}`:i.standing,u=t.height<50;return s("g",{class:`server ${Ut(i.standing)}`,role:"button",tabindex:0,"aria-pressed":n===i.name,"aria-label":`${i.name}: ${a}`,onClick:()=>r(i.name),onKeyDown:c=>c.key==="Enter"&&r(i.name),children:[s("rect",{x:t.x,y:-t.height/2,width:t.width,height:t.height,rx:9}),i.raft&&s("path",{d:`M${t.x+10} ${-t.height/2}h${t.width-20}`,stroke:kt(o)}),s("text",{class:"name",x:t.x+t.width/2,y:u?-1:-9,children:i.name}),s("text",{class:"state",x:t.x+t.width/2,y:u?13:8,children:[dt(i.standing)&&"\u2715 ",a]}),!u&&s("text",{x:t.x+t.width/2,y:23,children:i.serves&&i.phones>0?pt(i.phones,"phone"):t.note})]})}function sl({box:t}){return s("g",{class:"group",children:[s("rect",{x:t.x,y:-24,width:t.width,height:48,rx:24}),s("text",{class:"state",x:t.x+t.width/2,y:-2,children:t.note}),s("text",{x:t.x+t.width/2,y:13,children:["\u201C",t.name,"\u201D"]})]})}function Ho(t){let{width:e,height:n,boxes:r,wires:o}=t.site.wiring;return s("svg",{class:"diagram",viewBox:`0 0 ${e} ${n}`,style:{minHeight:`${n*.55}px`},"aria-label":"The cluster",children:[o.map(i=>s(rl,{...t,wire:i},i.path)),r.map(i=>s("g",{transform:`translate(0 ${i.y})`,children:[i.head&&s("text",{x:i.x+i.width/2,y:18-i.y,children:il[i.head]??i.head}),i.group?s(sl,{box:i}):s(ol,{...t,box:i})]},`${i.x} ${i.y}`))]})}var al=2e3,Un=class{constructor(e,n,r){this.take=e;this.trouble=n;this.refusal=r}source=null;painting=0;heard=performance.now();close(){this.source?.close(),this.source=null}check(){let e=performance.now()-this.heard>al;(document.hidden||e)&&(this.close(),this.heard=performance.now()),!(document.hidden||this.source)&&(e&&!this.refusal.peek()&&(this.trouble.value=On()),this.open())}open(){let e=new EventSource(En("frames"));this.source=e,e.onerror=async()=>{let n=e.readyState===EventSource.CLOSED,r=n?await To(e.url):"";n&&!r||(this.refusal.value=r,n||(this.trouble.value=On()))},e.onmessage=n=>{this.heard=performance.now(),this.trouble.value="",this.refusal.value="",cancelAnimationFrame(this.painting),this.painting=requestAnimationFrame(()=>this.take(JSON.parse(n.data)))}}};var I=1e6,ul=40,ll=500,qo=7.5*I,jr=class{constructor(e){this.run=e;this.recorded=e!==void 0||J,this.simulated=!this.recorded&&!!q.peek()?.simulated,this.stream=this.recorded?null:new Un(n=>this.take(n),this.trouble,this.refusal),this.tick()}site=$(null);timeline=$({moments:[],faults:[]});trouble=$("");refusal=$("");head=$(null);at=$(null);playing=$(!1);speed=$(1);span=$(0);messages=$([]);messagesSpan=0;changes=$(0);left=$(0);wound=$(null);arrived=$(!1);frame=Nt(()=>!this.arrived.value&&(J||this.site.value?.lesson)?null:this.at.value!==null&&this.wound.value||this.head.value);window=Nt(()=>{let{begin_us:e=0,end_us:n=0}=this.head.value??{},r=this.span.value;if(r===0)return[e,Math.max(n,e+I)];let o=this.at.value===null?Math.max(e,n-r):this.left.value;return[o,o+r]});traced=Nt(()=>!!this.head.value?.raft.nodes.some(e=>e.timer_from_us));fault=Nt(()=>this.timeline.value.faults.find(e=>e.from_us>=(this.site.value?.rehearsed_us??0)));simulated;recorded;asked=new Map;timer=setInterval(()=>this.tick(),ul);stream;ticked=performance.now();orders=Promise.resolve();running=!1;owed=0;opened=!1;close(){clearInterval(this.timer),this.stream?.close()}get now(){return this.at.peek()??this.head.peek()?.at_us??0}get present(){return this.simulated?this.frame.value:this.head.value}get drives(){return this.simulated&&!q.peek()?.cannot_break}get slow(){return(this.site.peek()?.election_timeout_us??qo)/qo}seek(e){let n=this.head.peek();if(!n)return;let r=Math.round(Math.min(Math.max(e,n.begin_us),n.read_us)),[o,i]=this.window.peek();xt(()=>{this.at.peek()===null&&(this.wound.value=n),this.left.value=r<o||r>i?r-this.span.peek()/10:o,this.at.value=r}),this.fetchMoment()}pauseAt=e=>{this.playing.value=!1,this.seek(e)};toggle(){if(this.simulated){this.playing.value=!this.playing.peek();return}let e=this.at.peek()===null;this.playing.value=e?this.recorded:!this.playing.peek(),this.seek(e&&this.recorded?0:this.now)}follow(){xt(()=>{this.at.value=null,this.playing.value=!1,!this.simulated&&!this.site.peek()?.lesson&&(this.speed.value=1),this.span.peek()<60*I&&(this.span.value=0)})}zoom(e){xt(()=>{this.span.value=e,this.left.value=this.now-e/10})}replay(e){let n=["crash","stop","service_crash","service_stop"].includes(e.kind),r=this.site.peek()?.profile==="lab",[o,i]=r?n?[1,.05]:[10,1]:n?[60,1]:[300,10];this.seek(e.from_us-i*I),this.zoom(o*I),this.speed.value=i,this.playing.value=!0}stepTo(e,n=!0){return this.playing.value=!1,this.inOrder(async()=>{let r=n?{after_us:this.now}:{before_us:this.now},{at_us:o}=await j("stop",{run:this.run,kind:e,...r});if(st.value=null,o!==null)return this.seek(o);let i=`There is no ${n?"later":"earlier"} ${e}.`;if(n&&this.drives){let a=this.head.peek()?.at_us??0,{found:u,frame:c}=await this.send("run",{to:e});if(u)return;i=`There was no ${e} in ${E(c.at_us-a)}. Break something, or step again.`}st.value={text:i,tone:"neutral"}})}inOrder(e){let n=this.orders.then(e).catch(r=>{this.playing.value=!1,st.value={text:It(r),tone:"fail"}});return this.orders=n,n}async send(e,n){let r=await Ur(`sim/${e}`,n);return xt(()=>{e==="act"&&this.changes.value++,e!=="save"&&(this.at.value=null),this.take(r.frame)}),this.fetchMoment(),r}runOn(e,n){if(this.owed=Math.min(this.owed+n,this.speed.peek()*I),this.running||this.owed<1)return;let r=e.at_us+Math.floor(this.owed);this.owed=0,this.running=!0,this.inOrder(async()=>this.playing.peek()&&this.send("run",{until_us:r})).finally(()=>{this.running=!1})}take(e){let n=this.head.peek();if(n&&e.begin_us!==n.begin_us)return location.reload();(e.revision??0)<(n?.revision??0)||xt(()=>{n&&e.starts!==n.starts?this.beginAgain():n&&e.at_us<n.at_us&&this.simulated&&this.changes.value++,(this.at.peek()??0)>e.read_us&&(this.at.value=null),this.head.value=e})}beginAgain(){this.site.value=null,this.timeline.value={moments:[],faults:[]},this.messages.value=[],this.at.value=null,this.playing.value=!1,this.opened=!1,this.arrived.value=!1,this.changes.value++}open(e,n){let r=e.lesson?.steps.find(i=>i.at_us>=n.begin_us)?.at_us,o=this.timeline.peek().faults.find(i=>i.from_us>n.begin_us)?.from_us;if(this.opened=!0,r===void 0&&!this.simulated&&!J){this.arrived.value=!0;return}this.speed.value=this.traced.peek()?this.slow:1,r!==void 0?this.pauseAt(r):o!==void 0?this.pauseAt(o-this.speed.peek()*I):J?this.pauseAt(n.begin_us):this.arrived.value=!0}async keep(e,n,r,o,i){let a=this.asked.get(e);if(a&&(a.key===n||performance.now()<a.notBefore))return;this.asked.set(e,{key:n,notBefore:1/0});let u=this.changes.peek();try{let c=await o();u===this.changes.peek()&&i(c),this.trouble.value="",this.asked.set(e,{key:n,notBefore:performance.now()+r})}catch(c){this.trouble.value=It(c),this.asked.set(e,{key:Symbol(),notBefore:performance.now()+ll})}}fetchMoment(){let{run:e,now:n,messagesSpan:r}=this,o=this.changes.peek();if(this.at.peek()!==null&&this.keep("wound",`${o} ${n}`,0,()=>j("frame",{run:e,at_us:n}),u=>xt(()=>{this.wound.value=u,this.arrived.value=this.opened})),r===0)return;let i=Math.max(0,(Math.floor(n/r)-1)*r),a=i+3*r;this.keep("messages",`${o} ${i} ${Math.min(a+I,this.head.peek()?.at_us??0)}`,0,()=>j("messages",{run:e,from_us:i,until_us:a}),({messages:u})=>{this.messages.value=u})}fetchTimeline(e){let[n,r]=this.window.peek(),o=this.at.peek()!==null&&this.span.peek()>0,i={from_us:Math.max(0,Math.round(n)),until_us:o?Math.round(r):void 0};this.keep("course",`${this.changes.peek()} ${e.course} ${this.span.peek()} ${i.until_us}`,150,()=>j("course",{run:this.run,...i}),a=>{let u=this.site.peek();this.timeline.value=a,u&&!this.opened&&e.read_us===e.end_us?this.open(u,e):this.opened||queueMicrotask(()=>this.asked.delete("course"))})}play(e,n){let{now:r}=this,o=this.site.peek()?.lesson?.steps.find(i=>i.at_us>r&&i.at_us<=r+n);o?this.pauseAt(o.at_us):r+n<e.end_us?this.seek(r+n):this.drives?this.runOn(e,r+n-e.end_us):this.follow()}tick(){let e=performance.now(),{run:n}=this,r=this.head.peek(),o=(e-this.ticked)*1e3;this.ticked=e,this.keep("site",this.changes.peek(),0,()=>j("site",{run:n}),i=>{this.site.value=i}),this.stream?.check(),(!r||this.recorded&&r.read_us<r.end_us)&&this.keep("head",e,100,()=>j("frame",{run:n}),i=>this.take(i)),r&&(this.playing.peek()&&this.play(r,o*this.speed.peek()),this.fetchMoment(),this.fetchTimeline(r))}};function Hn(t,e=!0){let n=ft(()=>e?new jr(t):null,[t,e]);return ot(()=>()=>n?.close(),[n]),n}var cl={plain:"\xB7",fault:"\u2715",bad:"\u25BC",good:"\u2713"};function ye({items:t,frame:e,seek:n,precise:r}){let o=i=>r?wt(e,i,3).slice(3):wt(e,i);return s("div",{class:"news",children:s("ol",{children:t.map((i,a)=>{let u=t.findLast((l,h)=>h<a&&l.tone==="fault"),c=u&&i.tone!=="fault"?i.at_us-u.at_us:1/0;return s("li",{class:i.tone,children:s("button",{type:"button",onClick:()=>n(i.last_us),children:[s("time",{children:c<120*I?`+${E(c)}`:o(i.at_us)}),s("i",{children:cl[i.tone]}),s("span",{children:[i.text,i.last_us-i.at_us>I&&s("small",{children:[" within ",E(i.last_us-i.at_us)]})]})]})},a)})})})}function fl(t){return t.kind==="controller"?"A side of the central controller. It picks an agent for each caller, and keeps the call records.":t.kind==="pg"?`A side of a Peripheral Gateway. While active, it links the controller to agents' phones, through the CTI Manager of ${t.wired_to}.`:t.publisher?"The publisher of Unified CM. It alone takes changes of the configuration.":"A subscriber of Unified CM. Phones register with it, and it sets up their calls."}function Br(t,e){let n=e?.processes.find(i=>i.name===t.name);if(!e||!n||dt(n.standing)||n.standing==="absent")return!1;let r=t.kind==="node"&&["no CallManager","no CTI Manager"].includes(n.why),o=e.faults.some(i=>["remove","replace","unplug"].includes(i.kind)&&i.sides[0].includes(n.name));return!r&&!o&&`${n.name} is running`}function hl({name:t}){let{value:e,error:n}=et("",()=>ht("impact","--last")),r=e?.losses.find(o=>o.loss===t)?.summary;return n?s("p",{class:"soft",children:["Run ",s("code",{children:"rehome impact"})," to see here what its loss would do."]}):s("p",{children:[r," ",r&&s("small",{class:"soft",children:["(computed for a ",e.how==="power"?"power cut":"crash",", with ",e.profile," timers",e.other_build&&", by another build of rehome",")"]})]})}function pl({name:t,site:e}){let n=_e(t);if(!n)return null;let r=e.processes.filter(o=>o.name!==t&&_e(o.name)===n).map(o=>o.name);return s("p",{class:"soft",children:[r.length>0&&`Its machine also runs ${r.join(", ")}. `,"When the machine is off, ",s("code",{children:n})," switches it on."]})}function Vr({playback:t,member:e,others:n,before:r}){let[o,i]=nt("rest"),a=n.find(c=>c.kind===e.kind&&c.pair===e.pair&&c.kind!=="node"),u=(c,...l)=>["partition",`${e.name} / ${c}`,...l,"--no-wait"];return q.value?.cuts?s("div",{class:"actions",children:[s("select",{"aria-label":"The other side of the cut",value:o,onChange:c=>i(c.currentTarget.value),children:[s("option",{value:"rest",children:"from all"}),n.map(c=>s("option",{value:c.name,children:["from ",c.name]},c.name))]}),s(V,{playback:t,label:"Cut",words:u(o),before:r}),s(V,{playback:t,label:"Cut outgoing",words:u(o,"--one-way"),before:r}),a&&s(V,{playback:t,label:"Cut private",words:u(a.name,"--net","private"),before:r})]}):s("p",{class:"soft",children:["Cuts need ",s("code",{children:"rehome up --backend netns"}),"."]})}function zo({site:t,frame:e,name:n,playback:r,close:o}){let i=t.processes.find(h=>h.name===n),a=e.processes.find(h=>h.name===n);if(!i||!a)return null;let u=r.present?.processes.find(h=>h.name===n)?.standing==="down"&&`${n} is down`,c=o,l=(h,...p)=>s(V,{playback:r,label:h,words:["kill",n,...p,"--no-wait"],lacks:u,before:c});return s("section",{class:"panel",children:[s("h2",{children:[n," ",s("span",{class:`pill ${Ut(a.standing)}`,children:a.standing}),s("button",{type:"button","aria-label":"Close",onClick:o,children:"\u2715"})]}),s("p",{class:"soft",children:["since ",wt(e,a.since_us),a.why&&`: ${a.why}`]}),s("div",{class:"actions",children:[l("Kill","--how","crash"),l("Hang","--how","hang"),l("Stop","--how","stop"),q.value?.power&&s(V,{playback:r,label:"Power off",words:["kill",n,"--how","power","--no-wait"],lacks:u,before:()=>{Rn.value=n,c()}}),s(V,{playback:r,label:"Start",words:["start",n,"--no-wait"],lacks:Br(i,r.present),before:c}),i.callmanager&&l("Kill CallManager","--service","callmanager"),i.ctimanager&&l("Kill CTI Manager","--service","ctimanager")]}),B()?s("p",{class:"soft",children:["Nothing can be broken here: ",B(),"."]}):s(Vr,{playback:r,member:i,others:t.processes.filter(h=>h!==i&&h.kind!=="recorder"),before:c},n),s("p",{children:fl(i)}),!r.recorded&&!r.simulated&&s(pl,{name:n,site:t}),!r.recorded&&!r.simulated&&s(hl,{name:n})]})}var Kt=$("");function dl(t,e,n){let r=t.faults.at(-1),o=t.processes.find(a=>dt(a.standing)||a.standing==="impaired"),i=t.faults.length>1?`, after ${pt(t.faults.length-1,"other fault")}`:"";return r?["fail",r.text,`${E(t.at_us-r.from_us)} ${n?"ago":"before this moment"}${i}`]:o?["inconclusive",o.why?`${o.name}: ${o.why}`:`${o.name} is ${o.standing}`]:e.idle+e.talking>0?["inconclusive","Phones are looking for a server"]:["pass","All servers are up"]}function ml({site:t},e){let n=[...e.guests].map(([r,o])=>`${t.processes[r]?.name} has taken over ${pt(o,"phone")}.`);return e.idle>0&&n.push(`${pt(e.idle,"phone")} cannot call.`),e.talking>0&&n.push(`${pt(e.talking,"phone")} can only finish the current call.`),n.join(" ")||"Every phone is with its home server."}function Wo({title:t,holder:e,frame:n,without:r}){return s("div",{class:`card ${e?"":"fail"}`,children:[s("span",{children:t}),s("b",{children:[e?.name??"none"," ",e&&s("small",{children:["for ",E(n.at_us-e.since_us)]})]}),s("span",{children:e?.why??r})]})}function gl({playback:t}){let e=t.head.value?.faults.filter(r=>r.kind==="power").flatMap(r=>r.sides[0])??[],n=new Set(e.flatMap(r=>_e(r)??[]));return t.recorded||n.size===0?null:s("p",{children:["To restore the power, run ",s("code",{children:[...n].join("; ")})]})}function _l({site:t,frame:e,playback:n,all:r}){let[o,i,a]=dl(e,r,n.at.value===null&&!n.recorded),u=[...new Set(t.processes.filter(h=>h.kind==="pg").map(h=>h.pair))],c=h=>e.processes.filter(h).sort((p,f)=>f.since_us-p.since_us)[0],l=c(h=>h.raft?.state==="leader"&&!dt(h.standing));return s("div",{class:"summary",children:[s("div",{class:`headline ${o}`,children:[s("div",{children:[s("h1",{children:[i," ",s("small",{children:a})]}),s("p",{children:ml({site:t,frame:e},r)}),s(gl,{playback:n})]}),!!n.present?.faults.length&&!B()&&s(V,{playback:n,label:"Heal",words:["heal","--no-wait"]})]}),u.map(h=>s(Wo,{title:`Active PG side${u.length>1?`, ${h}`:""}`,frame:e,without:"no caller reaches an agent",holder:c((p,f)=>p.standing==="active"&&t.processes[f]?.pair===h)},h)),s(Wo,{title:"Raft leader",frame:e,holder:l,without:"no phone can register"}),t.agents>0&&s("div",{class:"card narrow",children:[s("span",{children:"Agents"}),s("b",{children:At(e.agents)}),s("span",{children:["of ",At(t.agents)," logged in"]})]})]})}function Yo({playback:t,...e}){let n=Fo(e),r=o=>{Kt.value=Kt.value===o?"":o};return s("div",{class:"cluster",children:[s(_l,{...e,playback:t,all:n}),s("section",{children:[s("h2",{children:["Servers ",s("small",{children:["click one ",B()?"to learn more":"to break it"]})]}),s(Ho,{...e,census:n,chosen:Kt.value,choose:r}),s("p",{class:"key",children:[s("span",{children:"\u2022 \u2022 calls"}),s("span",{children:"\u25AC \u25AC registrations"}),s("span",{children:"- - backup"}),s("span",{children:"\u2715 cut"})]})]}),s("section",{children:[s("h2",{children:["Phones ",s("small",{children:"one cell each"})]}),s(In,{...e})]}),Kt.value?s(zo,{...e,name:Kt.value,playback:t,close:()=>r("")}):s("section",{children:[s("h2",{children:"What happened"}),s(ye,{items:e.frame.news,frame:e.frame,seek:t.pauseAt})]})]})}function Ve(t,e){return t==null||e==null?NaN:t<e?-1:t>e?1:t>=e?0:NaN}function vl(t,e){return t==null||e==null?NaN:e<t?-1:e>t?1:e>=t?0:NaN}function Wn(t){let e,n,r;t.length!==2?(e=Ve,n=(u,c)=>Ve(t(u),c),r=(u,c)=>t(u)-c):(e=t===Ve||t===vl?t:yl,n=t,r=t);function o(u,c,l=0,h=u.length){if(l<h){if(e(c,c)!==0)return h;do{let p=l+h>>>1;n(u[p],c)<0?l=p+1:h=p}while(l<h)}return l}function i(u,c,l=0,h=u.length){if(l<h){if(e(c,c)!==0)return h;do{let p=l+h>>>1;n(u[p],c)<=0?l=p+1:h=p}while(l<h)}return l}function a(u,c,l=0,h=u.length){let p=o(u,c,l,h-1);return p>l&&r(u[p-1],c)>-r(u[p],c)?p-1:p}return{left:o,center:a,right:i}}function yl(){return 0}function bl(t){return t===null?NaN:+t}var jo=Wn(Ve),Bo=jo.right,Id=jo.left,Ud=Wn(bl).center;var Hd=Vo(Xo),qd=Vo(xl);function Vo(t){return function(e,n,r=n){if(!((n=+n)>=0))throw new RangeError("invalid rx");if(!((r=+r)>=0))throw new RangeError("invalid ry");let{data:o,width:i,height:a}=e;if(!((i=Math.floor(i))>=0))throw new RangeError("invalid width");if(!((a=Math.floor(a!==void 0?a:o.length/i))>=0))throw new RangeError("invalid height");if(!i||!a||!n&&!r)return e;let u=n&&t(n),c=r&&t(r),l=o.slice();return u&&c?(be(u,l,o,i,a),be(u,o,l,i,a),be(u,l,o,i,a),xe(c,o,l,i,a),xe(c,l,o,i,a),xe(c,o,l,i,a)):u?(be(u,o,l,i,a),be(u,l,o,i,a),be(u,o,l,i,a)):c&&(xe(c,o,l,i,a),xe(c,l,o,i,a),xe(c,o,l,i,a)),e}}function be(t,e,n,r,o){for(let i=0,a=r*o;i<a;)t(e,n,i,i+=r,1)}function xe(t,e,n,r,o){for(let i=0,a=r*o;i<r;++i)t(e,n,i,i+a,r)}function xl(t){let e=Xo(t);return(n,r,o,i,a)=>{o<<=2,i<<=2,a<<=2,e(n,r,o+0,i+0,a),e(n,r,o+1,i+1,a),e(n,r,o+2,i+2,a),e(n,r,o+3,i+3,a)}}function Xo(t){let e=Math.floor(t);if(e===t)return wl(t);let n=t-e,r=2*t+1;return(o,i,a,u,c)=>{if(!((u-=c)>=a))return;let l=e*i[a],h=c*e,p=h+c;for(let f=a,d=a+h;f<d;f+=c)l+=i[Math.min(u,f)];for(let f=a,d=u;f<=d;f+=c)l+=i[Math.min(u,f+h)],o[f]=(l+n*(i[Math.max(a,f-p)]+i[Math.min(u,f+p)]))/r,l-=i[Math.max(a,f-h)]}}function wl(t){let e=2*t+1;return(n,r,o,i,a)=>{if(!((i-=a)>=o))return;let u=t*r[o],c=a*t;for(let l=o,h=o+c;l<h;l+=a)u+=r[Math.min(i,l)];for(let l=o,h=i;l<=h;l+=a)u+=r[Math.min(i,l+c)],n[l]=u/e,u-=r[Math.max(o,l-c)]}}var kl=Array.prototype,zd=kl.slice;var Ml=Math.sqrt(50),Tl=Math.sqrt(10),Sl=Math.sqrt(2);function qn(t,e,n){let r=(e-t)/Math.max(0,n),o=Math.floor(Math.log10(r)),i=r/Math.pow(10,o),a=i>=Ml?10:i>=Tl?5:i>=Sl?2:1,u,c,l;return o<0?(l=Math.pow(10,-o)/a,u=Math.round(t*l),c=Math.round(e*l),u/l<t&&++u,c/l>e&&--c,l=-l):(l=Math.pow(10,o)*a,u=Math.round(t/l),c=Math.round(e/l),u*l<t&&++u,c*l>e&&--c),c<u&&.5<=n&&n<2?qn(t,e,n*2):[u,c,l]}function Go(t,e,n){if(e=+e,t=+t,n=+n,!(n>0))return[];if(t===e)return[t];let r=e<t,[o,i,a]=r?qn(e,t,n):qn(t,e,n);if(!(i>=o))return[];let u=i-o+1,c=new Array(u);if(r)if(a<0)for(let l=0;l<u;++l)c[l]=(i-l)/-a;else for(let l=0;l<u;++l)c[l]=(i-l)*a;else if(a<0)for(let l=0;l<u;++l)c[l]=(o+l)/-a;else for(let l=0;l<u;++l)c[l]=(o+l)*a;return c}function zn(t,e,n){return e=+e,t=+t,n=+n,qn(t,e,n)[2]}function Xe(t,e,n){e=+e,t=+t,n=+n;let r=e<t,o=r?zn(e,t,n):zn(t,e,n);return(r?-1:1)*(o<0?1/-o:o)}var Wd=$l(Math.random);function $l(t){return function(n,r=0,o=n.length){let i=o-(r=+r);for(;i;){let a=t()*i--|0,u=n[i+r];n[i+r]=n[a+r],n[a+r]=u}return n}}function Te(t,e,n){t.prototype=e.prototype=n,n.constructor=t}function Ze(t,e){var n=Object.create(t.prototype);for(var r in e)n[r]=e[r];return n}function qt(){}var te=.7,Me=1/te,we="\\s*([+-]?\\d+)\\s*",Ge="\\s*([+-]?(?:\\d*\\.)?\\d+(?:[eE][+-]?\\d+)?)\\s*",Mt="\\s*([+-]?(?:\\d*\\.)?\\d+(?:[eE][+-]?\\d+)?)%\\s*",Cl=/^#([0-9a-f]{3,8})$/,Pl=new RegExp(`^rgb\\(${we},${we},${we}\\)$`),Nl=new RegExp(`^rgb\\(${Mt},${Mt},${Mt}\\)$`),Al=new RegExp(`^rgba\\(${we},${we},${we},${Ge}\\)$`),Rl=new RegExp(`^rgba\\(${Mt},${Mt},${Mt},${Ge}\\)$`),Ol=new RegExp(`^hsl\\(${Ge},${Mt},${Mt}\\)$`),El=new RegExp(`^hsla\\(${Ge},${Mt},${Mt},${Ge}\\)$`),Ko={aliceblue:15792383,antiquewhite:16444375,aqua:65535,aquamarine:8388564,azure:15794175,beige:16119260,bisque:16770244,black:0,blanchedalmond:16772045,blue:255,blueviolet:9055202,brown:10824234,burlywood:14596231,cadetblue:6266528,chartreuse:8388352,chocolate:13789470,coral:16744272,cornflowerblue:6591981,cornsilk:16775388,crimson:14423100,cyan:65535,darkblue:139,darkcyan:35723,darkgoldenrod:12092939,darkgray:11119017,darkgreen:25600,darkgrey:11119017,darkkhaki:12433259,darkmagenta:9109643,darkolivegreen:5597999,darkorange:16747520,darkorchid:10040012,darkred:9109504,darksalmon:15308410,darkseagreen:9419919,darkslateblue:4734347,darkslategray:3100495,darkslategrey:3100495,darkturquoise:52945,darkviolet:9699539,deeppink:16716947,deepskyblue:49151,dimgray:6908265,dimgrey:6908265,dodgerblue:2003199,firebrick:11674146,floralwhite:16775920,forestgreen:2263842,fuchsia:16711935,gainsboro:14474460,ghostwhite:16316671,gold:16766720,goldenrod:14329120,gray:8421504,green:32768,greenyellow:11403055,grey:8421504,honeydew:15794160,hotpink:16738740,indianred:13458524,indigo:4915330,ivory:16777200,khaki:15787660,lavender:15132410,lavenderblush:16773365,lawngreen:8190976,lemonchiffon:16775885,lightblue:11393254,lightcoral:15761536,lightcyan:14745599,lightgoldenrodyellow:16448210,lightgray:13882323,lightgreen:9498256,lightgrey:13882323,lightpink:16758465,lightsalmon:16752762,lightseagreen:2142890,lightskyblue:8900346,lightslategray:7833753,lightslategrey:7833753,lightsteelblue:11584734,lightyellow:16777184,lime:65280,limegreen:3329330,linen:16445670,magenta:16711935,maroon:8388608,mediumaquamarine:6737322,mediumblue:205,mediumorchid:12211667,mediumpurple:9662683,mediumseagreen:3978097,mediumslateblue:8087790,mediumspringgreen:64154,mediumturquoise:4772300,mediumvioletred:13047173,midnightblue:1644912,mintcream:16121850,mistyrose:16770273,moccasin:16770229,navajowhite:16768685,navy:128,oldlace:16643558,olive:8421376,olivedrab:7048739,orange:16753920,orangered:16729344,orchid:14315734,palegoldenrod:15657130,palegreen:10025880,paleturquoise:11529966,palevioletred:14381203,papayawhip:16773077,peachpuff:16767673,peru:13468991,pink:16761035,plum:14524637,powderblue:11591910,purple:8388736,rebeccapurple:6697881,red:16711680,rosybrown:12357519,royalblue:4286945,saddlebrown:9127187,salmon:16416882,sandybrown:16032864,seagreen:3050327,seashell:16774638,sienna:10506797,silver:12632256,skyblue:8900331,slateblue:6970061,slategray:7372944,slategrey:7372944,snow:16775930,springgreen:65407,steelblue:4620980,tan:13808780,teal:32896,thistle:14204888,tomato:16737095,turquoise:4251856,violet:15631086,wheat:16113331,white:16777215,whitesmoke:16119285,yellow:16776960,yellowgreen:10145074};Te(qt,Se,{copy(t){return Object.assign(new this.constructor,this,t)},displayable(){return this.rgb().displayable()},hex:Zo,formatHex:Zo,formatHex8:Fl,formatHsl:Dl,formatRgb:Qo,toString:Qo});function Zo(){return this.rgb().formatHex()}function Fl(){return this.rgb().formatHex8()}function Dl(){return as(this).formatHsl()}function Qo(){return this.rgb().formatRgb()}function Se(t){var e,n;return t=(t+"").trim().toLowerCase(),(e=Cl.exec(t))?(n=e[1].length,e=parseInt(e[1],16),n===6?Jo(e):n===3?new X(e>>8&15|e>>4&240,e>>4&15|e&240,(e&15)<<4|e&15,1):n===8?Yn(e>>24&255,e>>16&255,e>>8&255,(e&255)/255):n===4?Yn(e>>12&15|e>>8&240,e>>8&15|e>>4&240,e>>4&15|e&240,((e&15)<<4|e&15)/255):null):(e=Pl.exec(t))?new X(e[1],e[2],e[3],1):(e=Nl.exec(t))?new X(e[1]*255/100,e[2]*255/100,e[3]*255/100,1):(e=Al.exec(t))?Yn(e[1],e[2],e[3],e[4]):(e=Rl.exec(t))?Yn(e[1]*255/100,e[2]*255/100,e[3]*255/100,e[4]):(e=Ol.exec(t))?ns(e[1],e[2]/100,e[3]/100,1):(e=El.exec(t))?ns(e[1],e[2]/100,e[3]/100,e[4]):Ko.hasOwnProperty(t)?Jo(Ko[t]):t==="transparent"?new X(NaN,NaN,NaN,0):null}function Jo(t){return new X(t>>16&255,t>>8&255,t&255,1)}function Yn(t,e,n,r){return r<=0&&(t=e=n=NaN),new X(t,e,n,r)}function Jr(t){return t instanceof qt||(t=Se(t)),t?(t=t.rgb(),new X(t.r,t.g,t.b,t.opacity)):new X}function Qe(t,e,n,r){return arguments.length===1?Jr(t):new X(t,e,n,r??1)}function X(t,e,n,r){this.r=+t,this.g=+e,this.b=+n,this.opacity=+r}Te(X,Qe,Ze(qt,{brighter(t){return t=t==null?Me:Math.pow(Me,t),new X(this.r*t,this.g*t,this.b*t,this.opacity)},darker(t){return t=t==null?te:Math.pow(te,t),new X(this.r*t,this.g*t,this.b*t,this.opacity)},rgb(){return this},clamp(){return new X(Qt(this.r),Qt(this.g),Qt(this.b),Bn(this.opacity))},displayable(){return-.5<=this.r&&this.r<255.5&&-.5<=this.g&&this.g<255.5&&-.5<=this.b&&this.b<255.5&&0<=this.opacity&&this.opacity<=1},hex:ts,formatHex:ts,formatHex8:Ll,formatRgb:es,toString:es}));function ts(){return`#${Zt(this.r)}${Zt(this.g)}${Zt(this.b)}`}function Ll(){return`#${Zt(this.r)}${Zt(this.g)}${Zt(this.b)}${Zt((isNaN(this.opacity)?1:this.opacity)*255)}`}function es(){let t=Bn(this.opacity);return`${t===1?"rgb(":"rgba("}${Qt(this.r)}, ${Qt(this.g)}, ${Qt(this.b)}${t===1?")":`, ${t})`}`}function Bn(t){return isNaN(t)?1:Math.max(0,Math.min(1,t))}function Qt(t){return Math.max(0,Math.min(255,Math.round(t)||0))}function Zt(t){return t=Qt(t),(t<16?"0":"")+t.toString(16)}function ns(t,e,n,r){return r<=0?t=e=n=NaN:n<=0||n>=1?t=e=NaN:e<=0&&(t=NaN),new vt(t,e,n,r)}function as(t){if(t instanceof vt)return new vt(t.h,t.s,t.l,t.opacity);if(t instanceof qt||(t=Se(t)),!t)return new vt;if(t instanceof vt)return t;t=t.rgb();var e=t.r/255,n=t.g/255,r=t.b/255,o=Math.min(e,n,r),i=Math.max(e,n,r),a=NaN,u=i-o,c=(i+o)/2;return u?(e===i?a=(n-r)/u+(n<r)*6:n===i?a=(r-e)/u+2:a=(e-n)/u+4,u/=c<.5?i+o:2-i-o,a*=60):u=c>0&&c<1?0:a,new vt(a,u,c,t.opacity)}function Xn(t,e,n,r){return arguments.length===1?as(t):new vt(t,e,n,r??1)}function vt(t,e,n,r){this.h=+t,this.s=+e,this.l=+n,this.opacity=+r}Te(vt,Xn,Ze(qt,{brighter(t){return t=t==null?Me:Math.pow(Me,t),new vt(this.h,this.s,this.l*t,this.opacity)},darker(t){return t=t==null?te:Math.pow(te,t),new vt(this.h,this.s,this.l*t,this.opacity)},rgb(){var t=this.h%360+(this.h<0)*360,e=isNaN(t)||isNaN(this.s)?0:this.s,n=this.l,r=n+(n<.5?n:1-n)*e,o=2*n-r;return new X(Xr(t>=240?t-240:t+120,o,r),Xr(t,o,r),Xr(t<120?t+240:t-120,o,r),this.opacity)},clamp(){return new vt(rs(this.h),jn(this.s),jn(this.l),Bn(this.opacity))},displayable(){return(0<=this.s&&this.s<=1||isNaN(this.s))&&0<=this.l&&this.l<=1&&0<=this.opacity&&this.opacity<=1},formatHsl(){let t=Bn(this.opacity);return`${t===1?"hsl(":"hsla("}${rs(this.h)}, ${jn(this.s)*100}%, ${jn(this.l)*100}%${t===1?")":`, ${t})`}`}}));function rs(t){return t=(t||0)%360,t<0?t+360:t}function jn(t){return Math.max(0,Math.min(1,t||0))}function Xr(t,e,n){return(t<60?e+(n-e)*t/60:t<180?n:t<240?e+(n-e)*(240-t)/60:e)*255}var us=Math.PI/180,ls=180/Math.PI,Vn=18,cs=.96422,fs=1,hs=.82521,ps=4/29,ke=6/29,ds=3*ke*ke,Il=ke*ke*ke;function ms(t){if(t instanceof Tt)return new Tt(t.l,t.a,t.b,t.opacity);if(t instanceof Rt)return _s(t);t instanceof X||(t=Jr(t));var e=Qr(t.r),n=Qr(t.g),r=Qr(t.b),o=Gr((.2225045*e+.7168786*n+.0606169*r)/fs),i,a;return e===n&&n===r?i=a=o:(i=Gr((.4360747*e+.3850649*n+.1430804*r)/cs),a=Gr((.0139322*e+.0971045*n+.7141733*r)/hs)),new Tt(116*o-16,500*(i-o),200*(o-a),t.opacity)}function gs(t,e,n,r){return arguments.length===1?ms(t):new Tt(t,e,n,r??1)}function Tt(t,e,n,r){this.l=+t,this.a=+e,this.b=+n,this.opacity=+r}Te(Tt,gs,Ze(qt,{brighter(t){return new Tt(this.l+Vn*(t??1),this.a,this.b,this.opacity)},darker(t){return new Tt(this.l-Vn*(t??1),this.a,this.b,this.opacity)},rgb(){var t=(this.l+16)/116,e=isNaN(this.a)?t:t+this.a/500,n=isNaN(this.b)?t:t-this.b/200;return e=cs*Kr(e),t=fs*Kr(t),n=hs*Kr(n),new X(Zr(3.1338561*e-1.6168667*t-.4906146*n),Zr(-.9787684*e+1.9161415*t+.033454*n),Zr(.0719453*e-.2289914*t+1.4052427*n),this.opacity)}}));function Gr(t){return t>Il?Math.pow(t,1/3):t/ds+ps}function Kr(t){return t>ke?t*t*t:ds*(t-ps)}function Zr(t){return 255*(t<=.0031308?12.92*t:1.055*Math.pow(t,1/2.4)-.055)}function Qr(t){return(t/=255)<=.04045?t/12.92:Math.pow((t+.055)/1.055,2.4)}function Ul(t){if(t instanceof Rt)return new Rt(t.h,t.c,t.l,t.opacity);if(t instanceof Tt||(t=ms(t)),t.a===0&&t.b===0)return new Rt(NaN,0<t.l&&t.l<100?0:NaN,t.l,t.opacity);var e=Math.atan2(t.b,t.a)*ls;return new Rt(e<0?e+360:e,Math.sqrt(t.a*t.a+t.b*t.b),t.l,t.opacity)}function Gn(t,e,n,r){return arguments.length===1?Ul(t):new Rt(t,e,n,r??1)}function Rt(t,e,n,r){this.h=+t,this.c=+e,this.l=+n,this.opacity=+r}function _s(t){if(isNaN(t.h))return new Tt(t.l,0,0,t.opacity);var e=t.h*us;return new Tt(t.l,Math.cos(e)*t.c,Math.sin(e)*t.c,t.opacity)}Te(Rt,Gn,Ze(qt,{brighter(t){return new Rt(this.h,this.c,this.l+Vn*(t??1),this.opacity)},darker(t){return new Rt(this.h,this.c,this.l-Vn*(t??1),this.opacity)},rgb(){return _s(this).rgb()}}));var vs=-.14861,ti=1.78277,ei=-.29227,Kn=-.90649,Ke=1.97294,is=Ke*Kn,os=Ke*ti,ss=ti*ei-Kn*vs;function Hl(t){if(t instanceof Jt)return new Jt(t.h,t.s,t.l,t.opacity);t instanceof X||(t=Jr(t));var e=t.r/255,n=t.g/255,r=t.b/255,o=(ss*r+is*e-os*n)/(ss+is-os),i=r-o,a=(Ke*(n-o)-ei*i)/Kn,u=Math.sqrt(a*a+i*i)/(Ke*o*(1-o)),c=u?Math.atan2(a,i)*ls-120:NaN;return new Jt(c<0?c+360:c,u,o,t.opacity)}function Zn(t,e,n,r){return arguments.length===1?Hl(t):new Jt(t,e,n,r??1)}function Jt(t,e,n,r){this.h=+t,this.s=+e,this.l=+n,this.opacity=+r}Te(Jt,Zn,Ze(qt,{brighter(t){return t=t==null?Me:Math.pow(Me,t),new Jt(this.h,this.s,this.l*t,this.opacity)},darker(t){return t=t==null?te:Math.pow(te,t),new Jt(this.h,this.s,this.l*t,this.opacity)},rgb(){var t=isNaN(this.h)?0:(this.h+120)*us,e=+this.l,n=isNaN(this.s)?0:this.s*e*(1-e),r=Math.cos(t),o=Math.sin(t);return new X(255*(e+n*(vs*r+ti*o)),255*(e+n*(ei*r+Kn*o)),255*(e+n*(Ke*r)),this.opacity)}}));function ws(t,e,n,r,o){var i=t*t,a=i*t;return((1-3*t+3*i-a)*e+(4-6*i+3*a)*n+(1+3*t+3*i-3*a)*r+a*o)/6}function ql(t){var e=t.length-1;return function(n){var r=n<=0?n=0:n>=1?(n=1,e-1):Math.floor(n*e),o=t[r],i=t[r+1],a=r>0?t[r-1]:2*o-i,u=r<e-1?t[r+2]:2*i-o;return ws((n-r/e)*e,a,o,i,u)}}function zl(t){var e=t.length;return function(n){var r=Math.floor(((n%=1)<0?++n:n)*e),o=t[(r+e-1)%e],i=t[r%e],a=t[(r+1)%e],u=t[(r+2)%e];return ws((n-r/e)*e,o,i,a,u)}}var Jn=t=>()=>t;function ks(t,e){return function(n){return t+n*e}}function Wl(t,e,n){return t=Math.pow(t,n),e=Math.pow(e,n)-t,n=1/n,function(r){return Math.pow(t+r*e,n)}}function oi(t,e){var n=e-t;return n?ks(t,n>180||n<-180?n-360*Math.round(n/360):n):Jn(isNaN(t)?e:t)}function Yl(t){return(t=+t)==1?at:function(e,n){return n-e?Wl(e,n,t):Jn(isNaN(e)?n:e)}}function at(t,e){var n=e-t;return n?ks(t,n):Jn(isNaN(t)?e:t)}var ys=(function t(e){var n=Yl(e);function r(o,i){var a=n((o=Qe(o)).r,(i=Qe(i)).r),u=n(o.g,i.g),c=n(o.b,i.b),l=at(o.opacity,i.opacity);return function(h){return o.r=a(h),o.g=u(h),o.b=c(h),o.opacity=l(h),o+""}}return r.gamma=t,r})(1);function Ms(t){return function(e){var n=e.length,r=new Array(n),o=new Array(n),i=new Array(n),a,u;for(a=0;a<n;++a)u=Qe(e[a]),r[a]=u.r||0,o[a]=u.g||0,i[a]=u.b||0;return r=t(r),o=t(o),i=t(i),u.opacity=1,function(c){return u.r=r(c),u.g=o(c),u.b=i(c),u+""}}}var Vd=Ms(ql),Xd=Ms(zl);function jl(t,e){e||(e=[]);var n=t?Math.min(e.length,t.length):0,r=e.slice(),o;return function(i){for(o=0;o<n;++o)r[o]=t[o]*(1-i)+e[o]*i;return r}}function Bl(t){return ArrayBuffer.isView(t)&&!(t instanceof DataView)}function Vl(t,e){var n=e?e.length:0,r=t?Math.min(n,t.length):0,o=new Array(r),i=new Array(n),a;for(a=0;a<r;++a)o[a]=tr(t[a],e[a]);for(;a<n;++a)i[a]=e[a];return function(u){for(a=0;a<r;++a)i[a]=o[a](u);return i}}function Xl(t,e){var n=new Date;return t=+t,e=+e,function(r){return n.setTime(t*(1-r)+e*r),n}}function yt(t,e){return t=+t,e=+e,function(n){return t*(1-n)+e*n}}function Gl(t,e){var n={},r={},o;(t===null||typeof t!="object")&&(t={}),(e===null||typeof e!="object")&&(e={});for(o in e)o in t?n[o]=tr(t[o],e[o]):r[o]=e[o];return function(i){for(o in n)r[o]=n[o](i);return r}}var ri=/[-+]?(?:\d+\.?\d*|\.?\d+)(?:[eE][-+]?\d+)?/g,ni=new RegExp(ri.source,"g");function Kl(t){return function(){return t}}function Zl(t){return function(e){return t(e)+""}}function Ql(t,e){var n=ri.lastIndex=ni.lastIndex=0,r,o,i,a=-1,u=[],c=[];for(t=t+"",e=e+"";(r=ri.exec(t))&&(o=ni.exec(e));)(i=o.index)>n&&(i=e.slice(n,i),u[a]?u[a]+=i:u[++a]=i),(r=r[0])===(o=o[0])?u[a]?u[a]+=o:u[++a]=o:(u[++a]=null,c.push({i:a,x:yt(r,o)})),n=ni.lastIndex;return n<e.length&&(i=e.slice(n),u[a]?u[a]+=i:u[++a]=i),u.length<2?c[0]?Zl(c[0].x):Kl(e):(e=c.length,function(l){for(var h=0,p;h<e;++h)u[(p=c[h]).i]=p.x(l);return u.join("")})}function tr(t,e){var n=typeof e,r;return e==null||n==="boolean"?Jn(e):(n==="number"?yt:n==="string"?(r=Se(e))?(e=r,ys):Ql:e instanceof Se?ys:e instanceof Date?Xl:Bl(e)?jl:Array.isArray(e)?Vl:typeof e.valueOf!="function"&&typeof e.toString!="function"||isNaN(e)?Gl:yt)(t,e)}function Ts(t,e){return t=+t,e=+e,function(n){return Math.round(t*(1-n)+e*n)}}var bs=180/Math.PI,ii={translateX:0,translateY:0,rotate:0,skewX:0,scaleX:1,scaleY:1};function Ss(t,e,n,r,o,i){var a,u,c;return(a=Math.sqrt(t*t+e*e))&&(t/=a,e/=a),(c=t*n+e*r)&&(n-=t*c,r-=e*c),(u=Math.sqrt(n*n+r*r))&&(n/=u,r/=u,c/=u),t*r<e*n&&(t=-t,e=-e,c=-c,a=-a),{translateX:o,translateY:i,rotate:Math.atan2(e,t)*bs,skewX:Math.atan(c)*bs,scaleX:a,scaleY:u}}var Qn;function Jl(t){let e=new(typeof DOMMatrix=="function"?DOMMatrix:WebKitCSSMatrix)(t+"");return e.isIdentity?ii:Ss(e.a,e.b,e.c,e.d,e.e,e.f)}function tc(t){return t==null||(Qn||(Qn=document.createElementNS("http://www.w3.org/2000/svg","g")),Qn.setAttribute("transform",t),!(t=Qn.transform.baseVal.consolidate()))?ii:(t=t.matrix,Ss(t.a,t.b,t.c,t.d,t.e,t.f))}function $s(t,e,n,r){function o(l){return l.length?l.pop()+" ":""}function i(l,h,p,f,d,m){if(l!==p||h!==f){var b=d.push("translate(",null,e,null,n);m.push({i:b-4,x:yt(l,p)},{i:b-2,x:yt(h,f)})}else(p||f)&&d.push("translate("+p+e+f+n)}function a(l,h,p,f){l!==h?(l-h>180?h+=360:h-l>180&&(l+=360),f.push({i:p.push(o(p)+"rotate(",null,r)-2,x:yt(l,h)})):h&&p.push(o(p)+"rotate("+h+r)}function u(l,h,p,f){l!==h?f.push({i:p.push(o(p)+"skewX(",null,r)-2,x:yt(l,h)}):h&&p.push(o(p)+"skewX("+h+r)}function c(l,h,p,f,d,m){if(l!==p||h!==f){var b=d.push(o(d)+"scale(",null,",",null,")");m.push({i:b-4,x:yt(l,p)},{i:b-2,x:yt(h,f)})}else(p!==1||f!==1)&&d.push(o(d)+"scale("+p+","+f+")")}return function(l,h){var p=[],f=[];return l=t(l),h=t(h),i(l.translateX,l.translateY,h.translateX,h.translateY,p,f),a(l.rotate,h.rotate,p,f),u(l.skewX,h.skewX,p,f),c(l.scaleX,l.scaleY,h.scaleX,h.scaleY,p,f),l=h=null,function(d){for(var m=-1,b=f.length,v;++m<b;)p[(v=f[m]).i]=v.x(d);return p.join("")}}}var Gd=$s(Jl,"px, ","px)","deg)"),Kd=$s(tc,", ",")",")"),ec=1e-12;function xs(t){return((t=Math.exp(t))+1/t)/2}function nc(t){return((t=Math.exp(t))-1/t)/2}function rc(t){return((t=Math.exp(2*t))-1)/(t+1)}var Zd=(function t(e,n,r){function o(i,a){var u=i[0],c=i[1],l=i[2],h=a[0],p=a[1],f=a[2],d=h-u,m=p-c,b=d*d+m*m,v,y;if(b<ec)y=Math.log(f/l)/e,v=function(O){return[u+O*d,c+O*m,l*Math.exp(e*O*y)]};else{var g=Math.sqrt(b),T=(f*f-l*l+r*b)/(2*l*n*g),M=(f*f-l*l-r*b)/(2*f*n*g),R=Math.log(Math.sqrt(T*T+1)-T),x=Math.log(Math.sqrt(M*M+1)-M);y=(x-R)/e,v=function(O){var k=O*y,Z=xs(R),Q=l/(n*g)*(Z*rc(e*k+R)-nc(R));return[u+Q*d,c+Q*m,l*Z/xs(e*k+R)]}}return v.duration=Math.abs(y)*1e3*e/Math.SQRT2,v}return o.rho=function(i){var a=Math.max(.001,+i),u=a*a,c=u*u;return t(a,u,c)},o})(Math.SQRT2,2,4);function Cs(t){return function(e,n){var r=t((e=Xn(e)).h,(n=Xn(n)).h),o=at(e.s,n.s),i=at(e.l,n.l),a=at(e.opacity,n.opacity);return function(u){return e.h=r(u),e.s=o(u),e.l=i(u),e.opacity=a(u),e+""}}}var Qd=Cs(oi),Jd=Cs(at);function Ps(t){return function(e,n){var r=t((e=Gn(e)).h,(n=Gn(n)).h),o=at(e.c,n.c),i=at(e.l,n.l),a=at(e.opacity,n.opacity);return function(u){return e.h=r(u),e.c=o(u),e.l=i(u),e.opacity=a(u),e+""}}}var tm=Ps(oi),em=Ps(at);function Ns(t){return(function e(n){n=+n;function r(o,i){var a=t((o=Zn(o)).h,(i=Zn(i)).h),u=at(o.s,i.s),c=at(o.l,i.l),l=at(o.opacity,i.opacity);return function(h){return o.h=a(h),o.s=u(h),o.l=c(Math.pow(h,n)),o.opacity=l(h),o+""}}return r.gamma=e,r})(1)}var nm=Ns(oi),rm=Ns(at);function ic(t){return Math.abs(t=Math.round(t))>=1e21?t.toLocaleString("en").replace(/,/g,""):t.toString(10)}function nr(t,e){if(!isFinite(t)||t===0)return null;var n=(t=e?t.toExponential(e-1):t.toExponential()).indexOf("e"),r=t.slice(0,n);return[r.length>1?r[0]+r.slice(2):r,+t.slice(n+1)]}function $e(t){return t=nr(Math.abs(t)),t?t[1]:NaN}function oc(t,e){return function(n,r){for(var o=n.length,i=[],a=0,u=t[0],c=0;o>0&&u>0&&(c+u+1>r&&(u=Math.max(1,r-c)),i.push(n.substring(o-=u,o+u)),!((c+=u+1)>r));)u=t[a=(a+1)%t.length];return i.reverse().join(e)}}function sc(t){return function(e){return e.replace(/[0-9]/g,function(n){return t[+n]})}}var ac=/^(?:(.)?([<>=^]))?([+\-( ])?([$#])?(0)?(\d+)?(,)?(\.\d+)?(~)?([a-z%])?$/i;function Je(t){if(!(e=ac.exec(t)))throw new Error("invalid format: "+t);var e;return new si({fill:e[1],align:e[2],sign:e[3],symbol:e[4],zero:e[5],width:e[6],comma:e[7],precision:e[8]&&e[8].slice(1),trim:e[9],type:e[10]})}Je.prototype=si.prototype;function si(t){this.fill=t.fill===void 0?" ":t.fill+"",this.align=t.align===void 0?">":t.align+"",this.sign=t.sign===void 0?"-":t.sign+"",this.symbol=t.symbol===void 0?"":t.symbol+"",this.zero=!!t.zero,this.width=t.width===void 0?void 0:+t.width,this.comma=!!t.comma,this.precision=t.precision===void 0?void 0:+t.precision,this.trim=!!t.trim,this.type=t.type===void 0?"":t.type+""}si.prototype.toString=function(){return this.fill+this.align+this.sign+this.symbol+(this.zero?"0":"")+(this.width===void 0?"":Math.max(1,this.width|0))+(this.comma?",":"")+(this.precision===void 0?"":"."+Math.max(0,this.precision|0))+(this.trim?"~":"")+this.type};function uc(t){t:for(var e=t.length,n=1,r=-1,o;n<e;++n)switch(t[n]){case".":r=o=n;break;case"0":r===0&&(r=n),o=n;break;default:if(!+t[n])break t;r>0&&(r=0);break}return r>0?t.slice(0,r)+t.slice(o+1):t}var rr;function lc(t,e){var n=nr(t,e);if(!n)return rr=void 0,t.toPrecision(e);var r=n[0],o=n[1],i=o-(rr=Math.max(-8,Math.min(8,Math.floor(o/3)))*3)+1,a=r.length;return i===a?r:i>a?r+new Array(i-a+1).join("0"):i>0?r.slice(0,i)+"."+r.slice(i):"0."+new Array(1-i).join("0")+nr(t,Math.max(0,e+i-1))[0]}function As(t,e){var n=nr(t,e);if(!n)return t+"";var r=n[0],o=n[1];return o<0?"0."+new Array(-o).join("0")+r:r.length>o+1?r.slice(0,o+1)+"."+r.slice(o+1):r+new Array(o-r.length+2).join("0")}var Rs={"%":(t,e)=>(t*100).toFixed(e),b:t=>Math.round(t).toString(2),c:t=>t+"",d:ic,e:(t,e)=>t.toExponential(e),f:(t,e)=>t.toFixed(e),g:(t,e)=>t.toPrecision(e),o:t=>Math.round(t).toString(8),p:(t,e)=>As(t*100,e),r:As,s:lc,X:t=>Math.round(t).toString(16).toUpperCase(),x:t=>Math.round(t).toString(16)};function Os(t){return t}var Es=Array.prototype.map,Fs=["y","z","a","f","p","n","\xB5","m","","k","M","G","T","P","E","Z","Y"];function cc(t){var e=t.grouping===void 0||t.thousands===void 0?Os:oc(Es.call(t.grouping,Number),t.thousands+""),n=t.currency===void 0?"":t.currency[0]+"",r=t.currency===void 0?"":t.currency[1]+"",o=t.decimal===void 0?".":t.decimal+"",i=t.numerals===void 0?Os:sc(Es.call(t.numerals,String)),a=t.percent===void 0?"%":t.percent+"",u=t.minus===void 0?"\u2212":t.minus+"",c=t.nan===void 0?"NaN":t.nan+"";function l(p,f){p=Je(p);var d=p.fill,m=p.align,b=p.sign,v=p.symbol,y=p.zero,g=p.width,T=p.comma,M=p.precision,R=p.trim,x=p.type;x==="n"?(T=!0,x="g"):Rs[x]||(M===void 0&&(M=12),R=!0,x="g"),(y||d==="0"&&m==="=")&&(y=!0,d="0",m="=");var O=(f&&f.prefix!==void 0?f.prefix:"")+(v==="$"?n:v==="#"&&/[boxX]/.test(x)?"0"+x.toLowerCase():""),k=(v==="$"?r:/[%p]/.test(x)?a:"")+(f&&f.suffix!==void 0?f.suffix:""),Z=Rs[x],Q=/[defgprs%]/.test(x);M=M===void 0?6:/[gprs]/.test(x)?Math.max(1,Math.min(21,M)):Math.max(0,Math.min(20,M));function gt(C){var $t=O,rt=k,Dt,fn,le;if(x==="c")rt=Z(C)+rt,C="";else{C=+C;var ce=C<0||1/C<0;if(C=isNaN(C)?c:Z(Math.abs(C),M),R&&(C=uc(C)),ce&&+C==0&&b!=="+"&&(ce=!1),$t=(ce?b==="("?b:u:b==="-"||b==="("?"":b)+$t,rt=(x==="s"&&!isNaN(C)&&rr!==void 0?Fs[8+rr/3]:"")+rt+(ce&&b==="("?")":""),Q){for(Dt=-1,fn=C.length;++Dt<fn;)if(le=C.charCodeAt(Dt),48>le||le>57){rt=(le===46?o+C.slice(Dt+1):C.slice(Dt))+rt,C=C.slice(0,Dt);break}}}T&&!y&&(C=e(C,1/0));var fe=$t.length+C.length+rt.length,_t=fe<g?new Array(g-fe+1).join(d):"";switch(T&&y&&(C=e(_t+C,_t.length?g-rt.length:1/0),_t=""),m){case"<":C=$t+C+rt+_t;break;case"=":C=$t+_t+C+rt;break;case"^":C=_t.slice(0,fe=_t.length>>1)+$t+C+rt+_t.slice(fe);break;default:C=_t+$t+C+rt;break}return i(C)}return gt.toString=function(){return p+""},gt}function h(p,f){var d=Math.max(-8,Math.min(8,Math.floor($e(f)/3)))*3,m=Math.pow(10,-d),b=l((p=Je(p),p.type="f",p),{suffix:Fs[8+d/3]});return function(v){return b(m*v)}}return{format:l,formatPrefix:h}}var er,ai,ui;fc({thousands:",",grouping:[3],currency:["$",""]});function fc(t){return er=cc(t),ai=er.format,ui=er.formatPrefix,er}function Ds(t){return Math.max(0,-$e(Math.abs(t)))}function Ls(t,e){return Math.max(0,Math.max(-8,Math.min(8,Math.floor($e(e)/3)))*3-$e(Math.abs(t)))}function Is(t,e){return t=Math.abs(t),e=Math.abs(e)-t,Math.max(0,$e(e)-$e(t))+1}var li=new Date,ci=new Date;function Y(t,e,n,r){function o(i){return t(i=arguments.length===0?new Date:new Date(+i)),i}return o.floor=i=>(t(i=new Date(+i)),i),o.ceil=i=>(t(i=new Date(i-1)),e(i,1),t(i),i),o.round=i=>{let a=o(i),u=o.ceil(i);return i-a<u-i?a:u},o.offset=(i,a)=>(e(i=new Date(+i),a==null?1:Math.floor(a)),i),o.range=(i,a,u)=>{let c=[];if(i=o.ceil(i),u=u==null?1:Math.floor(u),!(i<a)||!(u>0))return c;let l;do c.push(l=new Date(+i)),e(i,u),t(i);while(l<i&&i<a);return c},o.filter=i=>Y(a=>{if(a>=a)for(;t(a),!i(a);)a.setTime(a-1)},(a,u)=>{if(a>=a)if(u<0)for(;++u<=0;)for(;e(a,-1),!i(a););else for(;--u>=0;)for(;e(a,1),!i(a););}),n&&(o.count=(i,a)=>(li.setTime(+i),ci.setTime(+a),t(li),t(ci),Math.floor(n(li,ci))),o.every=i=>(i=Math.floor(i),!isFinite(i)||!(i>0)?null:i>1?o.filter(r?a=>r(a)%i===0:a=>o.count(0,a)%i===0):o)),o}var ir=Y(()=>{},(t,e)=>{t.setTime(+t+e)},(t,e)=>e-t);ir.every=t=>(t=Math.floor(t),!isFinite(t)||!(t>0)?null:t>1?Y(e=>{e.setTime(Math.floor(e/t)*t)},(e,n)=>{e.setTime(+e+n*t)},(e,n)=>(n-e)/t):ir);var am=ir.range,Ot=1e3,mt=Ot*60,Et=mt*60,Ft=Et*24,hi=Ft*7,Us=Ft*30,fi=Ft*365,zt=Y(t=>{t.setTime(t-t.getMilliseconds())},(t,e)=>{t.setTime(+t+e*Ot)},(t,e)=>(e-t)/Ot,t=>t.getUTCSeconds()),um=zt.range,pi=Y(t=>{t.setTime(t-t.getMilliseconds()-t.getSeconds()*Ot)},(t,e)=>{t.setTime(+t+e*mt)},(t,e)=>(e-t)/mt,t=>t.getMinutes()),lm=pi.range,or=Y(t=>{t.setUTCSeconds(0,0)},(t,e)=>{t.setTime(+t+e*mt)},(t,e)=>(e-t)/mt,t=>t.getUTCMinutes()),cm=or.range,di=Y(t=>{t.setTime(t-t.getMilliseconds()-t.getSeconds()*Ot-t.getMinutes()*mt)},(t,e)=>{t.setTime(+t+e*Et)},(t,e)=>(e-t)/Et,t=>t.getHours()),fm=di.range,sr=Y(t=>{t.setUTCMinutes(0,0,0)},(t,e)=>{t.setTime(+t+e*Et)},(t,e)=>(e-t)/Et,t=>t.getUTCHours()),hm=sr.range,Ce=Y(t=>t.setHours(0,0,0,0),(t,e)=>t.setDate(t.getDate()+e),(t,e)=>(e-t-(e.getTimezoneOffset()-t.getTimezoneOffset())*mt)/Ft,t=>t.getDate()-1),pm=Ce.range,Pe=Y(t=>{t.setUTCHours(0,0,0,0)},(t,e)=>{t.setUTCDate(t.getUTCDate()+e)},(t,e)=>(e-t)/Ft,t=>t.getUTCDate()-1),dm=Pe.range,Hs=Y(t=>{t.setUTCHours(0,0,0,0)},(t,e)=>{t.setUTCDate(t.getUTCDate()+e)},(t,e)=>(e-t)/Ft,t=>Math.floor(t/Ft)),mm=Hs.range;function ee(t){return Y(e=>{e.setDate(e.getDate()-(e.getDay()+7-t)%7),e.setHours(0,0,0,0)},(e,n)=>{e.setDate(e.getDate()+n*7)},(e,n)=>(n-e-(n.getTimezoneOffset()-e.getTimezoneOffset())*mt)/hi)}var tn=ee(0),en=ee(1),hc=ee(2),pc=ee(3),ne=ee(4),dc=ee(5),mc=ee(6),gm=tn.range,_m=en.range,vm=hc.range,ym=pc.range,bm=ne.range,xm=dc.range,wm=mc.range;function re(t){return Y(e=>{e.setUTCDate(e.getUTCDate()-(e.getUTCDay()+7-t)%7),e.setUTCHours(0,0,0,0)},(e,n)=>{e.setUTCDate(e.getUTCDate()+n*7)},(e,n)=>(n-e)/hi)}var Ne=re(0),nn=re(1),gc=re(2),_c=re(3),ie=re(4),vc=re(5),yc=re(6),km=Ne.range,Mm=nn.range,Tm=gc.range,Sm=_c.range,$m=ie.range,Cm=vc.range,Pm=yc.range,mi=Y(t=>{t.setDate(1),t.setHours(0,0,0,0)},(t,e)=>{t.setMonth(t.getMonth()+e)},(t,e)=>e.getMonth()-t.getMonth()+(e.getFullYear()-t.getFullYear())*12,t=>t.getMonth()),Nm=mi.range,ar=Y(t=>{t.setUTCDate(1),t.setUTCHours(0,0,0,0)},(t,e)=>{t.setUTCMonth(t.getUTCMonth()+e)},(t,e)=>e.getUTCMonth()-t.getUTCMonth()+(e.getUTCFullYear()-t.getUTCFullYear())*12,t=>t.getUTCMonth()),Am=ar.range,St=Y(t=>{t.setMonth(0,1),t.setHours(0,0,0,0)},(t,e)=>{t.setFullYear(t.getFullYear()+e)},(t,e)=>e.getFullYear()-t.getFullYear(),t=>t.getFullYear());St.every=t=>!isFinite(t=Math.floor(t))||!(t>0)?null:Y(e=>{e.setFullYear(Math.floor(e.getFullYear()/t)*t),e.setMonth(0,1),e.setHours(0,0,0,0)},(e,n)=>{e.setFullYear(e.getFullYear()+n*t)});var Rm=St.range,bt=Y(t=>{t.setUTCMonth(0,1),t.setUTCHours(0,0,0,0)},(t,e)=>{t.setUTCFullYear(t.getUTCFullYear()+e)},(t,e)=>e.getUTCFullYear()-t.getUTCFullYear(),t=>t.getUTCFullYear());bt.every=t=>!isFinite(t=Math.floor(t))||!(t>0)?null:Y(e=>{e.setUTCFullYear(Math.floor(e.getUTCFullYear()/t)*t),e.setUTCMonth(0,1),e.setUTCHours(0,0,0,0)},(e,n)=>{e.setUTCFullYear(e.getUTCFullYear()+n*t)});var Om=bt.range;function qs(t,e,n,r,o,i){let a=[[zt,1,Ot],[zt,5,5*Ot],[zt,15,15*Ot],[zt,30,30*Ot],[i,1,mt],[i,5,5*mt],[i,15,15*mt],[i,30,30*mt],[o,1,Et],[o,3,3*Et],[o,6,6*Et],[o,12,12*Et],[r,1,Ft],[r,2,2*Ft],[n,1,hi],[e,1,Us],[e,3,3*Us],[t,1,fi]];function u(l,h,p){let f=h<l;f&&([l,h]=[h,l]);let d=p&&typeof p.range=="function"?p:c(l,h,p),m=d?d.range(l,+h+1):[];return f?m.reverse():m}function c(l,h,p){let f=Math.abs(h-l)/p,d=Wn(([,,v])=>v).right(a,f);if(d===a.length)return t.every(Xe(l/fi,h/fi,p));if(d===0)return ir.every(Math.max(Xe(l,h,p),1));let[m,b]=a[f/a[d-1][2]<a[d][2]/f?d-1:d];return m.every(b)}return[u,c]}var[zs,Ws]=qs(bt,ar,Ne,Hs,sr,or),[bc,xc]=qs(St,mi,tn,Ce,di,pi);function gi(t){if(0<=t.y&&t.y<100){var e=new Date(-1,t.m,t.d,t.H,t.M,t.S,t.L);return e.setFullYear(t.y),e}return new Date(t.y,t.m,t.d,t.H,t.M,t.S,t.L)}function _i(t){if(0<=t.y&&t.y<100){var e=new Date(Date.UTC(-1,t.m,t.d,t.H,t.M,t.S,t.L));return e.setUTCFullYear(t.y),e}return new Date(Date.UTC(t.y,t.m,t.d,t.H,t.M,t.S,t.L))}function rn(t,e,n){return{y:t,m:e,d:n,H:0,M:0,S:0,L:0}}function wc(t){var e=t.dateTime,n=t.date,r=t.time,o=t.periods,i=t.days,a=t.shortDays,u=t.months,c=t.shortMonths,l=on(o),h=sn(o),p=on(i),f=sn(i),d=on(a),m=sn(a),b=on(u),v=sn(u),y=on(c),g=sn(c),T={a:le,A:ce,b:fe,B:_t,c:null,d:Gs,e:Gs,f:jc,g:ef,G:rf,H:zc,I:Wc,j:Yc,L:ta,m:Bc,M:Vc,p:pu,q:du,Q:Qs,s:Js,S:Xc,u:Gc,U:Kc,V:Zc,w:Qc,W:Jc,x:null,X:null,y:tf,Y:nf,Z:of,"%":Zs},M={a:mu,A:gu,b:_u,B:vu,c:null,d:Ks,e:Ks,f:lf,g:yf,G:xf,H:sf,I:af,j:uf,L:na,m:cf,M:ff,p:yu,q:bu,Q:Qs,s:Js,S:hf,u:pf,U:df,V:mf,w:gf,W:_f,x:null,X:null,y:vf,Y:bf,Z:wf,"%":Zs},R={a:Q,A:gt,b:C,B:$t,c:rt,d:Vs,e:Vs,f:Ic,g:Bs,G:js,H:Xs,I:Xs,j:Ec,L:Lc,m:Oc,M:Fc,p:Z,q:Rc,Q:Hc,s:qc,S:Dc,u:$c,U:Cc,V:Pc,w:Sc,W:Nc,x:Dt,X:fn,y:Bs,Y:js,Z:Ac,"%":Uc};T.x=x(n,T),T.X=x(r,T),T.c=x(e,T),M.x=x(n,M),M.X=x(r,M),M.c=x(e,M);function x(w,S){return function(N){var _=[],it=-1,F=0,lt=w.length,ct,Yt,Ii;for(N instanceof Date||(N=new Date(+N));++it<lt;)w.charCodeAt(it)===37&&(_.push(w.slice(F,it)),(Yt=Ys[ct=w.charAt(++it)])!=null?ct=w.charAt(++it):Yt=ct==="e"?" ":"0",(Ii=S[ct])&&(ct=Ii(N,Yt)),_.push(ct),F=it+1);return _.push(w.slice(F,it)),_.join("")}}function O(w,S){return function(N){var _=rn(1900,void 0,1),it=k(_,w,N+="",0),F,lt;if(it!=N.length)return null;if("Q"in _)return new Date(_.Q);if("s"in _)return new Date(_.s*1e3+("L"in _?_.L:0));if(S&&!("Z"in _)&&(_.Z=0),"p"in _&&(_.H=_.H%12+_.p*12),_.m===void 0&&(_.m="q"in _?_.q:0),"V"in _){if(_.V<1||_.V>53)return null;"w"in _||(_.w=1),"Z"in _?(F=_i(rn(_.y,0,1)),lt=F.getUTCDay(),F=lt>4||lt===0?nn.ceil(F):nn(F),F=Pe.offset(F,(_.V-1)*7),_.y=F.getUTCFullYear(),_.m=F.getUTCMonth(),_.d=F.getUTCDate()+(_.w+6)%7):(F=gi(rn(_.y,0,1)),lt=F.getDay(),F=lt>4||lt===0?en.ceil(F):en(F),F=Ce.offset(F,(_.V-1)*7),_.y=F.getFullYear(),_.m=F.getMonth(),_.d=F.getDate()+(_.w+6)%7)}else("W"in _||"U"in _)&&("w"in _||(_.w="u"in _?_.u%7:"W"in _?1:0),lt="Z"in _?_i(rn(_.y,0,1)).getUTCDay():gi(rn(_.y,0,1)).getDay(),_.m=0,_.d="W"in _?(_.w+6)%7+_.W*7-(lt+5)%7:_.w+_.U*7-(lt+6)%7);return"Z"in _?(_.H+=_.Z/100|0,_.M+=_.Z%100,_i(_)):gi(_)}}function k(w,S,N,_){for(var it=0,F=S.length,lt=N.length,ct,Yt;it<F;){if(_>=lt)return-1;if(ct=S.charCodeAt(it++),ct===37){if(ct=S.charAt(it++),Yt=R[ct in Ys?S.charAt(it++):ct],!Yt||(_=Yt(w,N,_))<0)return-1}else if(ct!=N.charCodeAt(_++))return-1}return _}function Z(w,S,N){var _=l.exec(S.slice(N));return _?(w.p=h.get(_[0].toLowerCase()),N+_[0].length):-1}function Q(w,S,N){var _=d.exec(S.slice(N));return _?(w.w=m.get(_[0].toLowerCase()),N+_[0].length):-1}function gt(w,S,N){var _=p.exec(S.slice(N));return _?(w.w=f.get(_[0].toLowerCase()),N+_[0].length):-1}function C(w,S,N){var _=y.exec(S.slice(N));return _?(w.m=g.get(_[0].toLowerCase()),N+_[0].length):-1}function $t(w,S,N){var _=b.exec(S.slice(N));return _?(w.m=v.get(_[0].toLowerCase()),N+_[0].length):-1}function rt(w,S,N){return k(w,e,S,N)}function Dt(w,S,N){return k(w,n,S,N)}function fn(w,S,N){return k(w,r,S,N)}function le(w){return a[w.getDay()]}function ce(w){return i[w.getDay()]}function fe(w){return c[w.getMonth()]}function _t(w){return u[w.getMonth()]}function pu(w){return o[+(w.getHours()>=12)]}function du(w){return 1+~~(w.getMonth()/3)}function mu(w){return a[w.getUTCDay()]}function gu(w){return i[w.getUTCDay()]}function _u(w){return c[w.getUTCMonth()]}function vu(w){return u[w.getUTCMonth()]}function yu(w){return o[+(w.getUTCHours()>=12)]}function bu(w){return 1+~~(w.getUTCMonth()/3)}return{format:function(w){var S=x(w+="",T);return S.toString=function(){return w},S},parse:function(w){var S=O(w+="",!1);return S.toString=function(){return w},S},utcFormat:function(w){var S=x(w+="",M);return S.toString=function(){return w},S},utcParse:function(w){var S=O(w+="",!0);return S.toString=function(){return w},S}}}var Ys={"-":"",_:" ",0:"0"},G=/^\s*\d+/,kc=/^%/,Mc=/[\\^$*+?|[\]().{}]/g;function A(t,e,n){var r=t<0?"-":"",o=(r?-t:t)+"",i=o.length;return r+(i<n?new Array(n-i+1).join(e)+o:o)}function Tc(t){return t.replace(Mc,"\\$&")}function on(t){return new RegExp("^(?:"+t.map(Tc).join("|")+")","i")}function sn(t){return new Map(t.map((e,n)=>[e.toLowerCase(),n]))}function Sc(t,e,n){var r=G.exec(e.slice(n,n+1));return r?(t.w=+r[0],n+r[0].length):-1}function $c(t,e,n){var r=G.exec(e.slice(n,n+1));return r?(t.u=+r[0],n+r[0].length):-1}function Cc(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.U=+r[0],n+r[0].length):-1}function Pc(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.V=+r[0],n+r[0].length):-1}function Nc(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.W=+r[0],n+r[0].length):-1}function js(t,e,n){var r=G.exec(e.slice(n,n+4));return r?(t.y=+r[0],n+r[0].length):-1}function Bs(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.y=+r[0]+(+r[0]>68?1900:2e3),n+r[0].length):-1}function Ac(t,e,n){var r=/^(Z)|([+-]\d\d)(?::?(\d\d))?/.exec(e.slice(n,n+6));return r?(t.Z=r[1]?0:-(r[2]+(r[3]||"00")),n+r[0].length):-1}function Rc(t,e,n){var r=G.exec(e.slice(n,n+1));return r?(t.q=r[0]*3-3,n+r[0].length):-1}function Oc(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.m=r[0]-1,n+r[0].length):-1}function Vs(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.d=+r[0],n+r[0].length):-1}function Ec(t,e,n){var r=G.exec(e.slice(n,n+3));return r?(t.m=0,t.d=+r[0],n+r[0].length):-1}function Xs(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.H=+r[0],n+r[0].length):-1}function Fc(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.M=+r[0],n+r[0].length):-1}function Dc(t,e,n){var r=G.exec(e.slice(n,n+2));return r?(t.S=+r[0],n+r[0].length):-1}function Lc(t,e,n){var r=G.exec(e.slice(n,n+3));return r?(t.L=+r[0],n+r[0].length):-1}function Ic(t,e,n){var r=G.exec(e.slice(n,n+6));return r?(t.L=Math.floor(r[0]/1e3),n+r[0].length):-1}function Uc(t,e,n){var r=kc.exec(e.slice(n,n+1));return r?n+r[0].length:-1}function Hc(t,e,n){var r=G.exec(e.slice(n));return r?(t.Q=+r[0],n+r[0].length):-1}function qc(t,e,n){var r=G.exec(e.slice(n));return r?(t.s=+r[0],n+r[0].length):-1}function Gs(t,e){return A(t.getDate(),e,2)}function zc(t,e){return A(t.getHours(),e,2)}function Wc(t,e){return A(t.getHours()%12||12,e,2)}function Yc(t,e){return A(1+Ce.count(St(t),t),e,3)}function ta(t,e){return A(t.getMilliseconds(),e,3)}function jc(t,e){return ta(t,e)+"000"}function Bc(t,e){return A(t.getMonth()+1,e,2)}function Vc(t,e){return A(t.getMinutes(),e,2)}function Xc(t,e){return A(t.getSeconds(),e,2)}function Gc(t){var e=t.getDay();return e===0?7:e}function Kc(t,e){return A(tn.count(St(t)-1,t),e,2)}function ea(t){var e=t.getDay();return e>=4||e===0?ne(t):ne.ceil(t)}function Zc(t,e){return t=ea(t),A(ne.count(St(t),t)+(St(t).getDay()===4),e,2)}function Qc(t){return t.getDay()}function Jc(t,e){return A(en.count(St(t)-1,t),e,2)}function tf(t,e){return A(t.getFullYear()%100,e,2)}function ef(t,e){return t=ea(t),A(t.getFullYear()%100,e,2)}function nf(t,e){return A(t.getFullYear()%1e4,e,4)}function rf(t,e){var n=t.getDay();return t=n>=4||n===0?ne(t):ne.ceil(t),A(t.getFullYear()%1e4,e,4)}function of(t){var e=t.getTimezoneOffset();return(e>0?"-":(e*=-1,"+"))+A(e/60|0,"0",2)+A(e%60,"0",2)}function Ks(t,e){return A(t.getUTCDate(),e,2)}function sf(t,e){return A(t.getUTCHours(),e,2)}function af(t,e){return A(t.getUTCHours()%12||12,e,2)}function uf(t,e){return A(1+Pe.count(bt(t),t),e,3)}function na(t,e){return A(t.getUTCMilliseconds(),e,3)}function lf(t,e){return na(t,e)+"000"}function cf(t,e){return A(t.getUTCMonth()+1,e,2)}function ff(t,e){return A(t.getUTCMinutes(),e,2)}function hf(t,e){return A(t.getUTCSeconds(),e,2)}function pf(t){var e=t.getUTCDay();return e===0?7:e}function df(t,e){return A(Ne.count(bt(t)-1,t),e,2)}function ra(t){var e=t.getUTCDay();return e>=4||e===0?ie(t):ie.ceil(t)}function mf(t,e){return t=ra(t),A(ie.count(bt(t),t)+(bt(t).getUTCDay()===4),e,2)}function gf(t){return t.getUTCDay()}function _f(t,e){return A(nn.count(bt(t)-1,t),e,2)}function vf(t,e){return A(t.getUTCFullYear()%100,e,2)}function yf(t,e){return t=ra(t),A(t.getUTCFullYear()%100,e,2)}function bf(t,e){return A(t.getUTCFullYear()%1e4,e,4)}function xf(t,e){var n=t.getUTCDay();return t=n>=4||n===0?ie(t):ie.ceil(t),A(t.getUTCFullYear()%1e4,e,4)}function wf(){return"+0000"}function Zs(){return"%"}function Qs(t){return+t}function Js(t){return Math.floor(+t/1e3)}var Ae,ia,kf,ur,oa;Mf({dateTime:"%x, %X",date:"%-m/%-d/%Y",time:"%-I:%M:%S %p",periods:["AM","PM"],days:["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"],shortDays:["Sun","Mon","Tue","Wed","Thu","Fri","Sat"],months:["January","February","March","April","May","June","July","August","September","October","November","December"],shortMonths:["Jan","Feb","Mar","Apr","May","Jun","Jul","Aug","Sep","Oct","Nov","Dec"]});function Mf(t){return Ae=wc(t),ia=Ae.format,kf=Ae.parse,ur=Ae.utcFormat,oa=Ae.utcParse,Ae}var sa="%Y-%m-%dT%H:%M:%S.%LZ";function Tf(t){return t.toISOString()}var Dm=Date.prototype.toISOString?Tf:ur(sa);function Sf(t){var e=new Date(t);return isNaN(e)?null:e}var Lm=+new Date("2000-01-01T00:00:00.000Z")?Sf:oa(sa);function ua(t,e){switch(arguments.length){case 0:break;case 1:this.range(t);break;default:this.range(e).domain(t);break}return this}var Gm=Symbol("implicit");function $f(t){return function(){return t}}function Cf(t){return+t}var aa=[0,1];function Re(t){return t}function vi(t,e){return(e-=t=+t)?function(n){return(n-t)/e}:$f(isNaN(e)?NaN:.5)}function Pf(t,e){var n;return t>e&&(n=t,t=e,e=n),function(r){return Math.max(t,Math.min(e,r))}}function Nf(t,e,n){var r=t[0],o=t[1],i=e[0],a=e[1];return o<r?(r=vi(o,r),i=n(a,i)):(r=vi(r,o),i=n(i,a)),function(u){return i(r(u))}}function Af(t,e,n){var r=Math.min(t.length,e.length)-1,o=new Array(r),i=new Array(r),a=-1;for(t[r]<t[0]&&(t=t.slice().reverse(),e=e.slice().reverse());++a<r;)o[a]=vi(t[a],t[a+1]),i[a]=n(e[a],e[a+1]);return function(u){var c=Bo(t,u,1,r)-1;return i[c](o[c](u))}}function la(t,e){return e.domain(t.domain()).range(t.range()).interpolate(t.interpolate()).clamp(t.clamp()).unknown(t.unknown())}function Rf(){var t=aa,e=aa,n=tr,r,o,i,a=Re,u,c,l;function h(){var f=Math.min(t.length,e.length);return a!==Re&&(a=Pf(t[0],t[f-1])),u=f>2?Af:Nf,c=l=null,p}function p(f){return f==null||isNaN(f=+f)?i:(c||(c=u(t.map(r),e,n)))(r(a(f)))}return p.invert=function(f){return a(o((l||(l=u(e,t.map(r),yt)))(f)))},p.domain=function(f){return arguments.length?(t=Array.from(f,Cf),h()):t.slice()},p.range=function(f){return arguments.length?(e=Array.from(f),h()):e.slice()},p.rangeRound=function(f){return e=Array.from(f),n=Ts,h()},p.clamp=function(f){return arguments.length?(a=f?!0:Re,h()):a!==Re},p.interpolate=function(f){return arguments.length?(n=f,h()):n},p.unknown=function(f){return arguments.length?(i=f,p):i},function(f,d){return r=f,o=d,h()}}function ca(){return Rf()(Re,Re)}function Of(t,e,n,r){var o=Xe(t,e,n),i;switch(r=Je(r??",f"),r.type){case"s":{var a=Math.max(Math.abs(t),Math.abs(e));return r.precision==null&&!isNaN(i=Ls(o,a))&&(r.precision=i),ui(r,a)}case"":case"e":case"g":case"p":case"r":{r.precision==null&&!isNaN(i=Is(o,Math.max(Math.abs(t),Math.abs(e))))&&(r.precision=i-(r.type==="e"));break}case"f":case"%":{r.precision==null&&!isNaN(i=Ds(o))&&(r.precision=i-(r.type==="%")*2);break}}return ai(r)}function Ef(t){var e=t.domain;return t.ticks=function(n){var r=e();return Go(r[0],r[r.length-1],n??10)},t.tickFormat=function(n,r){var o=e();return Of(o[0],o[o.length-1],n??10,r)},t.nice=function(n){n==null&&(n=10);var r=e(),o=0,i=r.length-1,a=r[o],u=r[i],c,l,h=10;for(u<a&&(l=a,a=u,u=l,l=o,o=i,i=l);h-- >0;){if(l=zn(a,u,n),l===c)return r[o]=a,r[i]=u,e(r);if(l>0)a=Math.floor(a/l)*l,u=Math.ceil(u/l)*l;else if(l<0)a=Math.ceil(a*l)/l,u=Math.floor(u*l)/l;else break;c=l}return t},t}function oe(){var t=ca();return t.copy=function(){return la(t,oe())},ua.apply(t,arguments),Ef(t)}function Ff(t,e){t=t.slice();var n=0,r=t.length-1,o=t[n],i=t[r],a;return i<o&&(a=n,n=r,r=a,a=o,o=i,i=a),t[n]=e.floor(o),t[r]=e.ceil(i),t}function Df(t){return new Date(t)}function Lf(t){return t instanceof Date?+t:Math.round(t)}function fa(t,e,n,r,o,i,a,u,c,l){var h=ca(),p=h.invert,f=h.domain,d=l(".%L"),m=l(":%S"),b=l("%I:%M"),v=l("%I %p"),y=l("%a %d"),g=l("%b %d"),T=l("%B"),M=l("%Y");function R(x){return(c(x)<x?d:u(x)<x?m:a(x)<x?b:i(x)<x?v:r(x)<x?o(x)<x?y:g:n(x)<x?T:M)(x)}return h.invert=function(x){return new Date(Math.round(p(x)))},h.domain=function(x){return arguments.length?f(Array.from(x,Lf)):f().map(Df)},h.ticks=function(x){var O=f();return t(O[0],O[O.length-1],x??10)},h.tickFormat=function(x,O){return O==null?R:l(O)},h.nice=function(x){var O=f();return(!x||typeof x.range!="function")&&(x=e(O[0],O[O.length-1],x??10)),x?f(Ff(O,x)):h},h.copy=function(){return la(h,fa(t,e,n,r,o,i,a,u,c,l))},h}function ha(){return ua.apply(fa(zs,Ws,bt,ar,Ne,Pe,sr,or,zt,ur).domain([Date.UTC(2e3,0,1),Date.UTC(2e3,0,2)]),arguments)}var an=Math.PI,yi=2*an,se=1e-6,If=yi-se;function pa(t){this._+=t[0];for(let e=1,n=t.length;e<n;++e)this._+=arguments[e]+t[e]}function Uf(t){let e=Math.floor(t);if(!(e>=0))throw new Error(`invalid digits: ${t}`);if(e>15)return pa;let n=10**e;return function(r){this._+=r[0];for(let o=1,i=r.length;o<i;++o)this._+=Math.round(arguments[o]*n)/n+r[o]}}function da(t,e,n,r){return t===n&&e===r}function Hf(t){let e=Math.floor(t);if(!(e<=15))return da;let n=10**e,r=function(o){return Math.round(o*n)};return function(o,i,a,u){return r(o)===r(a)&&r(i)===r(u)}}var Oe=class{constructor(e){this._x0=this._y0=this._x1=this._y1=null,this._="",this._append=e==null?pa:Uf(e),this._equal=e==null?da:Hf(e)}moveTo(e,n){this._append`M${this._x0=this._x1=+e},${this._y0=this._y1=+n}`}closePath(){this._x1!==null&&(this._x1=this._x0,this._y1=this._y0,this._append`Z`)}lineTo(e,n){this._append`L${this._x1=+e},${this._y1=+n}`}quadraticCurveTo(e,n,r,o){this._append`Q${+e},${+n},${this._x1=+r},${this._y1=+o}`}bezierCurveTo(e,n,r,o,i,a){this._append`C${+e},${+n},${+r},${+o},${this._x1=+i},${this._y1=+a}`}arcTo(e,n,r,o,i){if(e=+e,n=+n,r=+r,o=+o,i=+i,i<0)throw new Error(`negative radius: ${i}`);let a=this._x1,u=this._y1,c=r-e,l=o-n,h=a-e,p=u-n,f=h*h+p*p;if(this._x1===null)this._append`M${this._x1=e},${this._y1=n}`;else if(f>se)if(!(Math.abs(p*c-l*h)>se)||!i)this._append`L${this._x1=e},${this._y1=n}`;else{let d=r-a,m=o-u,b=c*c+l*l,v=d*d+m*m,y=Math.sqrt(b),g=Math.sqrt(f),T=i*Math.tan((an-Math.acos((b+f-v)/(2*y*g)))/2),M=T/g,R=T/y;Math.abs(M-1)>se&&this._append`L${e+M*h},${n+M*p}`,this._append`A${i},${i},0,0,${+(p*d>h*m)},${this._x1=e+R*c},${this._y1=n+R*l}`}}arc(e,n,r,o,i,a){if(e=+e,n=+n,r=+r,a=!!a,r<0)throw new Error(`negative radius: ${r}`);let u=r*Math.cos(o),c=r*Math.sin(o),l=e+u,h=n+c,p=1^a,f=a?o-i:i-o;if(this._x1===null?this._append`M${l},${h}`:(Math.abs(this._x1-l)>se||Math.abs(this._y1-h)>se)&&this._append`L${l},${h}`,!!r){if(f<0&&(f=f%yi+yi),f>If)this._append`A${r},${r},0,1,${p},${e-u},${n-c}A${r},${r},0,1,${p},${this._x1=l},${this._y1=h}`;else if(f>se){let d=e+r*Math.cos(i),m=n+r*Math.sin(i);if(f>=an&&this._equal(l,h,d,m)){f/=2;let b=o+f;this._append`A${r},${r},0,${+(f>=an)},${p},${e+r*Math.cos(b)},${n+r*Math.sin(b)}`}this._append`A${r},${r},0,${+(f>=an)},${p},${this._x1=d},${this._y1=m}`}}}rect(e,n,r,o){this._append`M${this._x0=this._x1=+e},${this._y0=this._y1=+n}h${r=+r}v${+o}h${-r}Z`}toString(){return this._}};function qf(){return new Oe}qf.prototype=Oe.prototype;function K(t){return function(){return t}}var zf=Math.cos;var xi=Math.sin,Ee=Math.sqrt,ma=1e-12,lr=Math.PI,Jm=lr/2,ba=2*lr;function xa(t){let e=3;return t.digits=function(n){if(!arguments.length)return e;if(n==null)e=null;else{let r=Math.floor(n);if(!(r>=0))throw new RangeError(`invalid digits: ${n}`);e=r}return t},()=>new Oe(e)}var t0=Array.prototype.slice;function wa(t){return typeof t=="object"&&"length"in t?t:Array.from(t)}function ka(t){this._context=t}ka.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._point=0},lineEnd:function(){(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line=1-this._line},point:function(t,e){switch(t=+t,e=+e,this._point){case 0:this._point=1,this._line?this._context.lineTo(t,e):this._context.moveTo(t,e);break;case 1:this._point=2;default:this._context.lineTo(t,e);break}}};function ki(t){return new ka(t)}function Ma(t){return t[0]}function Ta(t){return t[1]}function Wf(t,e){var n=K(!0),r=null,o=ki,i=null,a=xa(u);t=typeof t=="function"?t:t===void 0?Ma:K(t),e=typeof e=="function"?e:e===void 0?Ta:K(e);function u(c){var l,h=(c=wa(c)).length,p,f=!1,d;for(r==null&&(i=o(d=a())),l=0;l<=h;++l)!(l<h&&n(p=c[l],l,c))===f&&((f=!f)?i.lineStart():i.lineEnd()),f&&i.point(+t(p,l,c),+e(p,l,c));if(d)return i=null,d+""||null}return u.x=function(c){return arguments.length?(t=typeof c=="function"?c:K(+c),u):t},u.y=function(c){return arguments.length?(e=typeof c=="function"?c:K(+c),u):e},u.defined=function(c){return arguments.length?(n=typeof c=="function"?c:K(!!c),u):n},u.curve=function(c){return arguments.length?(o=c,r!=null&&(i=o(r)),u):o},u.context=function(c){return arguments.length?(c==null?r=i=null:i=o(r=c),u):r},u}function Sa(t,e,n){var r=null,o=K(!0),i=null,a=ki,u=null,c=xa(l);t=typeof t=="function"?t:t===void 0?Ma:K(+t),e=typeof e=="function"?e:K(e===void 0?0:+e),n=typeof n=="function"?n:n===void 0?Ta:K(+n);function l(p){var f,d,m,b=(p=wa(p)).length,v,y=!1,g,T=new Array(b),M=new Array(b);for(i==null&&(u=a(g=c())),f=0;f<=b;++f){if(!(f<b&&o(v=p[f],f,p))===y)if(y=!y)d=f,u.areaStart(),u.lineStart();else{for(u.lineEnd(),u.lineStart(),m=f-1;m>=d;--m)u.point(T[m],M[m]);u.lineEnd(),u.areaEnd()}y&&(T[f]=+t(v,f,p),M[f]=+e(v,f,p),u.point(r?+r(v,f,p):T[f],n?+n(v,f,p):M[f]))}if(g)return u=null,g+""||null}function h(){return Wf().defined(o).curve(a).context(i)}return l.x=function(p){return arguments.length?(t=typeof p=="function"?p:K(+p),r=null,l):t},l.x0=function(p){return arguments.length?(t=typeof p=="function"?p:K(+p),l):t},l.x1=function(p){return arguments.length?(r=p==null?null:typeof p=="function"?p:K(+p),l):r},l.y=function(p){return arguments.length?(e=typeof p=="function"?p:K(+p),n=null,l):e},l.y0=function(p){return arguments.length?(e=typeof p=="function"?p:K(+p),l):e},l.y1=function(p){return arguments.length?(n=p==null?null:typeof p=="function"?p:K(+p),l):n},l.lineX0=l.lineY0=function(){return h().x(t).y(e)},l.lineY1=function(){return h().x(t).y(n)},l.lineX1=function(){return h().x(r).y(e)},l.defined=function(p){return arguments.length?(o=typeof p=="function"?p:K(!!p),l):o},l.curve=function(p){return arguments.length?(a=p,i!=null&&(u=a(i)),l):a},l.context=function(p){return arguments.length?(p==null?i=u=null:u=a(i=p),l):i},l}var e0=Yf(ki);function $a(t){this._curve=t}$a.prototype={areaStart:function(){this._curve.areaStart()},areaEnd:function(){this._curve.areaEnd()},lineStart:function(){this._curve.lineStart()},lineEnd:function(){this._curve.lineEnd()},point:function(t,e){this._curve.point(e*Math.sin(t),e*-Math.cos(t))}};function Yf(t){function e(n){return new $a(t(n))}return e._curve=t,e}var n0=Ee(3);var jf=Ee(1/3),r0=jf*2;var Ca=xi(lr/10)/xi(7*lr/10),i0=xi(ba/10)*Ca,o0=-zf(ba/10)*Ca;var s0=Ee(3);var a0=Ee(3);var u0=Ee(3)/2,Bf=1/Ee(12),l0=(Bf/2+1)*3;function Wt(){}function cr(t,e,n){t._context.bezierCurveTo((2*t._x0+t._x1)/3,(2*t._y0+t._y1)/3,(t._x0+2*t._x1)/3,(t._y0+2*t._y1)/3,(t._x0+4*t._x1+e)/6,(t._y0+4*t._y1+n)/6)}function Mi(t){this._context=t}Mi.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._y0=this._y1=NaN,this._point=0},lineEnd:function(){switch(this._point){case 3:cr(this,this._x1,this._y1);case 2:this._context.lineTo(this._x1,this._y1);break}(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line=1-this._line},point:function(t,e){switch(t=+t,e=+e,this._point){case 0:this._point=1,this._line?this._context.lineTo(t,e):this._context.moveTo(t,e);break;case 1:this._point=2;break;case 2:this._point=3,this._context.lineTo((5*this._x0+this._x1)/6,(5*this._y0+this._y1)/6);default:cr(this,t,e);break}this._x0=this._x1,this._x1=t,this._y0=this._y1,this._y1=e}};function Vf(t){this._context=t}Vf.prototype={areaStart:Wt,areaEnd:Wt,lineStart:function(){this._x0=this._x1=this._x2=this._x3=this._x4=this._y0=this._y1=this._y2=this._y3=this._y4=NaN,this._point=0},lineEnd:function(){switch(this._point){case 1:{this._context.moveTo(this._x2,this._y2),this._context.closePath();break}case 2:{this._context.moveTo((this._x2+2*this._x3)/3,(this._y2+2*this._y3)/3),this._context.lineTo((this._x3+2*this._x2)/3,(this._y3+2*this._y2)/3),this._context.closePath();break}case 3:{this.point(this._x2,this._y2),this.point(this._x3,this._y3),this.point(this._x4,this._y4);break}}},point:function(t,e){switch(t=+t,e=+e,this._point){case 0:this._point=1,this._x2=t,this._y2=e;break;case 1:this._point=2,this._x3=t,this._y3=e;break;case 2:this._point=3,this._x4=t,this._y4=e,this._context.moveTo((this._x0+4*this._x1+t)/6,(this._y0+4*this._y1+e)/6);break;default:cr(this,t,e);break}this._x0=this._x1,this._x1=t,this._y0=this._y1,this._y1=e}};function Xf(t){this._context=t}Xf.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._y0=this._y1=NaN,this._point=0},lineEnd:function(){(this._line||this._line!==0&&this._point===3)&&this._context.closePath(),this._line=1-this._line},point:function(t,e){switch(t=+t,e=+e,this._point){case 0:this._point=1;break;case 1:this._point=2;break;case 2:this._point=3;var n=(this._x0+4*this._x1+t)/6,r=(this._y0+4*this._y1+e)/6;this._line?this._context.lineTo(n,r):this._context.moveTo(n,r);break;case 3:this._point=4;default:cr(this,t,e);break}this._x0=this._x1,this._x1=t,this._y0=this._y1,this._y1=e}};function Pa(t,e){this._basis=new Mi(t),this._beta=e}Pa.prototype={lineStart:function(){this._x=[],this._y=[],this._basis.lineStart()},lineEnd:function(){var t=this._x,e=this._y,n=t.length-1;if(n>0)for(var r=t[0],o=e[0],i=t[n]-r,a=e[n]-o,u=-1,c;++u<=n;)c=u/n,this._basis.point(this._beta*t[u]+(1-this._beta)*(r+c*i),this._beta*e[u]+(1-this._beta)*(o+c*a));this._x=this._y=null,this._basis.lineEnd()},point:function(t,e){this._x.push(+t),this._y.push(+e)}};var c0=(function t(e){function n(r){return e===1?new Mi(r):new Pa(r,e)}return n.beta=function(r){return t(+r)},n})(.85);function fr(t,e,n){t._context.bezierCurveTo(t._x1+t._k*(t._x2-t._x0),t._y1+t._k*(t._y2-t._y0),t._x2+t._k*(t._x1-e),t._y2+t._k*(t._y1-n),t._x2,t._y2)}function Ti(t,e){this._context=t,this._k=(1-e)/6}Ti.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._x2=this._y0=this._y1=this._y2=NaN,this._point=0},lineEnd:function(){switch(this._point){case 2:this._context.lineTo(this._x2,this._y2);break;case 3:fr(this,this._x1,this._y1);break}(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line=1-this._line},point:function(t,e){switch(t=+t,e=+e,this._point){case 0:this._point=1,this._line?this._context.lineTo(t,e):this._context.moveTo(t,e);break;case 1:this._point=2,this._x1=t,this._y1=e;break;case 2:this._point=3;default:fr(this,t,e);break}this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=e}};var f0=(function t(e){function n(r){return new Ti(r,e)}return n.tension=function(r){return t(+r)},n})(0);function Si(t,e){this._context=t,this._k=(1-e)/6}Si.prototype={areaStart:Wt,areaEnd:Wt,lineStart:function(){this._x0=this._x1=this._x2=this._x3=this._x4=this._x5=this._y0=this._y1=this._y2=this._y3=this._y4=this._y5=NaN,this._point=0},lineEnd:function(){switch(this._point){case 1:{this._context.moveTo(this._x3,this._y3),this._context.closePath();break}case 2:{this._context.lineTo(this._x3,this._y3),this._context.closePath();break}case 3:{this.point(this._x3,this._y3),this.point(this._x4,this._y4),this.point(this._x5,this._y5);break}}},point:function(t,e){switch(t=+t,e=+e,this._point){case 0:this._point=1,this._x3=t,this._y3=e;break;case 1:this._point=2,this._context.moveTo(this._x4=t,this._y4=e);break;case 2:this._point=3,this._x5=t,this._y5=e;break;default:fr(this,t,e);break}this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=e}};var h0=(function t(e){function n(r){return new Si(r,e)}return n.tension=function(r){return t(+r)},n})(0);function $i(t,e){this._context=t,this._k=(1-e)/6}$i.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._x2=this._y0=this._y1=this._y2=NaN,this._point=0},lineEnd:function(){(this._line||this._line!==0&&this._point===3)&&this._context.closePath(),this._line=1-this._line},point:function(t,e){switch(t=+t,e=+e,this._point){case 0:this._point=1;break;case 1:this._point=2;break;case 2:this._point=3,this._line?this._context.lineTo(this._x2,this._y2):this._context.moveTo(this._x2,this._y2);break;case 3:this._point=4;default:fr(this,t,e);break}this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=e}};var p0=(function t(e){function n(r){return new $i(r,e)}return n.tension=function(r){return t(+r)},n})(0);function Ci(t,e,n){var r=t._x1,o=t._y1,i=t._x2,a=t._y2;if(t._l01_a>ma){var u=2*t._l01_2a+3*t._l01_a*t._l12_a+t._l12_2a,c=3*t._l01_a*(t._l01_a+t._l12_a);r=(r*u-t._x0*t._l12_2a+t._x2*t._l01_2a)/c,o=(o*u-t._y0*t._l12_2a+t._y2*t._l01_2a)/c}if(t._l23_a>ma){var l=2*t._l23_2a+3*t._l23_a*t._l12_a+t._l12_2a,h=3*t._l23_a*(t._l23_a+t._l12_a);i=(i*l+t._x1*t._l23_2a-e*t._l12_2a)/h,a=(a*l+t._y1*t._l23_2a-n*t._l12_2a)/h}t._context.bezierCurveTo(r,o,i,a,t._x2,t._y2)}function Na(t,e){this._context=t,this._alpha=e}Na.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._x2=this._y0=this._y1=this._y2=NaN,this._l01_a=this._l12_a=this._l23_a=this._l01_2a=this._l12_2a=this._l23_2a=this._point=0},lineEnd:function(){switch(this._point){case 2:this._context.lineTo(this._x2,this._y2);break;case 3:this.point(this._x2,this._y2);break}(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line=1-this._line},point:function(t,e){if(t=+t,e=+e,this._point){var n=this._x2-t,r=this._y2-e;this._l23_a=Math.sqrt(this._l23_2a=Math.pow(n*n+r*r,this._alpha))}switch(this._point){case 0:this._point=1,this._line?this._context.lineTo(t,e):this._context.moveTo(t,e);break;case 1:this._point=2;break;case 2:this._point=3;default:Ci(this,t,e);break}this._l01_a=this._l12_a,this._l12_a=this._l23_a,this._l01_2a=this._l12_2a,this._l12_2a=this._l23_2a,this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=e}};var d0=(function t(e){function n(r){return e?new Na(r,e):new Ti(r,0)}return n.alpha=function(r){return t(+r)},n})(.5);function Aa(t,e){this._context=t,this._alpha=e}Aa.prototype={areaStart:Wt,areaEnd:Wt,lineStart:function(){this._x0=this._x1=this._x2=this._x3=this._x4=this._x5=this._y0=this._y1=this._y2=this._y3=this._y4=this._y5=NaN,this._l01_a=this._l12_a=this._l23_a=this._l01_2a=this._l12_2a=this._l23_2a=this._point=0},lineEnd:function(){switch(this._point){case 1:{this._context.moveTo(this._x3,this._y3),this._context.closePath();break}case 2:{this._context.lineTo(this._x3,this._y3),this._context.closePath();break}case 3:{this.point(this._x3,this._y3),this.point(this._x4,this._y4),this.point(this._x5,this._y5);break}}},point:function(t,e){if(t=+t,e=+e,this._point){var n=this._x2-t,r=this._y2-e;this._l23_a=Math.sqrt(this._l23_2a=Math.pow(n*n+r*r,this._alpha))}switch(this._point){case 0:this._point=1,this._x3=t,this._y3=e;break;case 1:this._point=2,this._context.moveTo(this._x4=t,this._y4=e);break;case 2:this._point=3,this._x5=t,this._y5=e;break;default:Ci(this,t,e);break}this._l01_a=this._l12_a,this._l12_a=this._l23_a,this._l01_2a=this._l12_2a,this._l12_2a=this._l23_2a,this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=e}};var m0=(function t(e){function n(r){return e?new Aa(r,e):new Si(r,0)}return n.alpha=function(r){return t(+r)},n})(.5);function Ra(t,e){this._context=t,this._alpha=e}Ra.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._x2=this._y0=this._y1=this._y2=NaN,this._l01_a=this._l12_a=this._l23_a=this._l01_2a=this._l12_2a=this._l23_2a=this._point=0},lineEnd:function(){(this._line||this._line!==0&&this._point===3)&&this._context.closePath(),this._line=1-this._line},point:function(t,e){if(t=+t,e=+e,this._point){var n=this._x2-t,r=this._y2-e;this._l23_a=Math.sqrt(this._l23_2a=Math.pow(n*n+r*r,this._alpha))}switch(this._point){case 0:this._point=1;break;case 1:this._point=2;break;case 2:this._point=3,this._line?this._context.lineTo(this._x2,this._y2):this._context.moveTo(this._x2,this._y2);break;case 3:this._point=4;default:Ci(this,t,e);break}this._l01_a=this._l12_a,this._l12_a=this._l23_a,this._l01_2a=this._l12_2a,this._l12_2a=this._l23_2a,this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=e}};var g0=(function t(e){function n(r){return e?new Ra(r,e):new $i(r,0)}return n.alpha=function(r){return t(+r)},n})(.5);function Gf(t){this._context=t}Gf.prototype={areaStart:Wt,areaEnd:Wt,lineStart:function(){this._point=0},lineEnd:function(){this._point&&this._context.closePath()},point:function(t,e){t=+t,e=+e,this._point?this._context.lineTo(t,e):(this._point=1,this._context.moveTo(t,e))}};function ga(t){return t<0?-1:1}function _a(t,e,n){var r=t._x1-t._x0,o=e-t._x1,i=(t._y1-t._y0)/(r||o<0&&-0),a=(n-t._y1)/(o||r<0&&-0),u=(i*o+a*r)/(r+o);return(ga(i)+ga(a))*Math.min(Math.abs(i),Math.abs(a),.5*Math.abs(u))||0}function va(t,e){var n=t._x1-t._x0;return n?(3*(t._y1-t._y0)/n-e)/2:e}function bi(t,e,n){var r=t._x0,o=t._y0,i=t._x1,a=t._y1,u=(i-r)/3;t._context.bezierCurveTo(r+u,o+u*e,i-u,a-u*n,i,a)}function wi(t){this._context=t}wi.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._y0=this._y1=this._t0=NaN,this._point=0},lineEnd:function(){switch(this._point){case 2:this._context.lineTo(this._x1,this._y1);break;case 3:bi(this,this._t0,va(this,this._t0));break}(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line=1-this._line},point:function(t,e){var n=NaN;if(t=+t,e=+e,!(t===this._x1&&e===this._y1)){switch(this._point){case 0:this._point=1,this._line?this._context.lineTo(t,e):this._context.moveTo(t,e);break;case 1:this._point=2;break;case 2:this._point=3,bi(this,va(this,n=_a(this,t,e)),n);break;default:bi(this,this._t0,n=_a(this,t,e));break}this._x0=this._x1,this._x1=t,this._y0=this._y1,this._y1=e,this._t0=n}}};function Kf(t){this._context=new Oa(t)}(Kf.prototype=Object.create(wi.prototype)).point=function(t,e){wi.prototype.point.call(this,e,t)};function Oa(t){this._context=t}Oa.prototype={moveTo:function(t,e){this._context.moveTo(e,t)},closePath:function(){this._context.closePath()},lineTo:function(t,e){this._context.lineTo(e,t)},bezierCurveTo:function(t,e,n,r,o,i){this._context.bezierCurveTo(e,t,r,n,i,o)}};function Zf(t){this._context=t}Zf.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x=[],this._y=[]},lineEnd:function(){var t=this._x,e=this._y,n=t.length;if(n)if(this._line?this._context.lineTo(t[0],e[0]):this._context.moveTo(t[0],e[0]),n===2)this._context.lineTo(t[1],e[1]);else for(var r=ya(t),o=ya(e),i=0,a=1;a<n;++i,++a)this._context.bezierCurveTo(r[0][i],o[0][i],r[1][i],o[1][i],t[a],e[a]);(this._line||this._line!==0&&n===1)&&this._context.closePath(),this._line=1-this._line,this._x=this._y=null},point:function(t,e){this._x.push(+t),this._y.push(+e)}};function ya(t){var e,n=t.length-1,r,o=new Array(n),i=new Array(n),a=new Array(n);for(o[0]=0,i[0]=2,a[0]=t[0]+2*t[1],e=1;e<n-1;++e)o[e]=1,i[e]=4,a[e]=4*t[e]+2*t[e+1];for(o[n-1]=2,i[n-1]=7,a[n-1]=8*t[n-1]+t[n],e=1;e<n;++e)r=o[e]/i[e-1],i[e]-=r,a[e]-=r*a[e-1];for(o[n-1]=a[n-1]/i[n-1],e=n-2;e>=0;--e)o[e]=(a[e]-o[e+1])/i[e];for(i[n-1]=(t[n]+o[n-1])/2,e=0;e<n-1;++e)i[e]=2*t[e+1]-o[e+1];return[o,i]}function Ea(t,e){this._context=t,this._t=e}Ea.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x=this._y=NaN,this._point=0},lineEnd:function(){0<this._t&&this._t<1&&this._point===2&&this._context.lineTo(this._x,this._y),(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line>=0&&(this._t=1-this._t,this._line=1-this._line)},point:function(t,e){switch(t=+t,e=+e,this._point){case 0:this._point=1,this._line?this._context.lineTo(t,e):this._context.moveTo(t,e);break;case 1:this._point=2;default:{if(this._t<=0)this._context.lineTo(this._x,e),this._context.lineTo(t,e);else{var n=this._x*(1-this._t)+t*this._t;this._context.lineTo(n,this._y),this._context.lineTo(n,e)}break}}this._x=t,this._y=e}};function Fa(t){return new Ea(t,1)}var Da=1e3,Qf=9,un=1e15,Pi=t=>t.reduce((e,n)=>e+n,0);function Jf(t,e){let n=t.filter((r,o)=>r.standings[e]!==t[o-1]?.standings[e]);return n.map((r,o)=>({standing:r.standings[e]??"",from:r.at_us,until:n[o+1]?.at_us??un}))}function th({site:t,timeline:e,from:n,until:r,end:o,lanes:i}){let a=oe([n,r],[0,Da]).clamp(!0),u=v=>a(Math.min(v,o)),c=(v,y)=>({left:`${u(v)/10}%`,width:`${(u(y)-u(v))/10}%`}),l=Math.max(1,Pi(t.phones.map(v=>v.count))),p=e.moments[0]?.standings.includes("absent")?e.moments.findIndex(v=>Pi(v.phones)>0):0,f=e.moments.at(-1),d=f?[...e.moments.slice(p),{...f,at_us:un}]:[],m=(v,y)=>100-100*Pi(v.phones.slice(0,y))/l,b=(v,y)=>Sa().curve(Fa).x(g=>u(g.at_us)).y0(g=>m(g,v)).y1(y)(d)??"";return s(H,{children:[s("svg",{viewBox:`0 0 ${Da} 100`,preserveAspectRatio:"none","aria-hidden":"true",children:[f?.phones.map((v,y)=>s("path",{fill:kt(y),d:b(y,g=>m(g,y+1))},y)),s("path",{fill:"var(--fail)",d:b(1/0,v=>100*(v.absent??0)/l)})]}),i&&t.processes.map((v,y)=>v.kind!=="recorder"&&s("div",{class:"lane",children:Jf(e.moments,y).map(g=>g.standing!=="absent"&&u(g.until)>u(g.from)&&s("i",{class:Ut(g.standing),style:c(g.from,g.until),title:`${v.name}: ${g.standing}`,children:u(g.until)-u(g.from)>40&&g.standing},g.from))},v.name)),e.faults.filter(v=>v.from_us<=r&&(v.until_us??un)>=n).map((v,y,g)=>s("div",{children:[s("div",{class:"band",style:c(v.from_us,v.until_us??un)}),s("b",{class:"flag",style:c(v.from_us,g[y+1]?.from_us??un),title:v.text,children:v.text})]},y))]})}function hr({site:t,frame:e,playback:n,lanes:r,window:[o,i],seek:a}){let u=n.timeline.value,c=Math.min(n.head.value?.read_us??0,i),l=Math.min((i-o)/100,I/5),h=2**Math.floor(Math.log2(l)),p=ft(()=>s(th,{site:t,timeline:u,from:o,until:i,end:c,lanes:r}),[u,r,...[o,i,c].map(y=>Math.floor(y/h))]),f=n.at.value??e.at_us,d=y=>({left:`${100*(y-o)/(i-o)}%`}),m=e.wall_us-e.at_us,b=ha([(o+m)/1e3,(i+m)/1e3],[0,1]).ticks(innerWidth>700&&!tt.value.other?7:2),v=y=>{let g=y.currentTarget.getBoundingClientRect();y.type==="pointerdown"&&y.currentTarget.setPointerCapture(y.pointerId),y.currentTarget.hasPointerCapture(y.pointerId)&&a(oe([g.left,g.right],[o,i]).clamp(!0)(y.clientX))};return s("div",{class:`chart ${t.processes.length>Qf?"thin":""}`,children:[s("div",{class:"names",children:[s("span",{children:"phones"}),r&&t.processes.map((y,g)=>y.kind!=="recorder"&&s("span",{children:[y.name,s("i",{style:{background:y.kind==="node"?kt(g):void 0}})]},y.name))]}),s("div",{class:"plot",role:"slider",tabIndex:0,"aria-label":"Time","aria-valuemin":o,"aria-valuemax":i,"aria-valuenow":f,"aria-busy":f!==e.at_us,"aria-valuetext":wt(e,f,3),onPointerDown:v,onPointerMove:v,children:[p,f>=o&&f<=i&&s("div",{class:"cursor",style:d(f)}),s("div",{class:"ticks",children:b.map(y=>s("time",{style:d(+y*1e3-m),children:wt(e,+y*1e3-m,i-o<6*I?1:0)},+y))})]})]})}var Ni=()=>et(`${qr.value}`,()=>j("runs")),Fe=t=>t.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d).*/,"$1-$2-$3 $4:$5:$6");function eh({watch:t}){let{value:e,error:n}=et("",()=>ht("scenario","list")),r=o=>!o.includes("local")&&!q.value?.cuts&&"this needs rehome up --backend netns";return s("section",{children:[s("h2",{children:["Start one ",s("small",{children:"in the running cluster"})]}),(B()||n)&&s("p",{class:"soft",children:["Nothing can be started here: ",B()||n,"."]}),s("table",{children:s("tbody",{children:[s("tr",{children:[s("td",{children:"Chaos: random faults for one minute"}),s("td",{children:s(V,{playback:null,label:"Run",words:["chaos","--here","--duration","1m"],before:t})})]}),e?.scenarios.map(o=>s("tr",{children:[s("td",{children:o.title}),s("td",{children:s(V,{playback:null,label:"Run",words:["scenario","run",o.name,"--here"],lacks:r(o.backends),before:t})})]},o.name))]})})]})}function La({watch:t}){let{value:e,error:n}=Ni(),[r,o]=nt([]),i=a=>o(r.includes(a)?r.filter(u=>u!==a):[...r.slice(-1),a]);return s("div",{class:"halves",children:[s("section",{children:[s("h2",{children:["Recorded runs"," ",r.length===2?s("a",{href:W({view:"compare",run:r[0],other:r[1]}),children:"Compare these two"}):s("small",{children:"tick two to compare them"})]}),s("p",{class:"soft",children:n??(e?.total===0&&"There are none yet. A scenario, chaos and rehome down each leave one.")}),s("table",{class:"runs",children:s("tbody",{children:e?.runs.map(a=>s("tr",{children:[s("td",{children:s("input",{type:"checkbox","aria-label":`Compare ${a.run}`,checked:r.includes(a.run),onChange:()=>i(a.run)})}),s("td",{children:[s("span",{class:`pill ${a.verdict??"neutral"}`,children:a.verdict??"no verdict"})," ",s("a",{href:W({run:a.run}),children:s("b",{children:a.scenario||(a.verdict?"by hand":a.run)})})," ",a.site&&`on ${a.site}`," ",s("small",{children:Fe(a.run)}),s("br",{}),s("small",{children:a.summary})]}),s("td",{children:a.verdict&&s("a",{href:En("report",{run:a.run}),target:"_blank",rel:"noreferrer",children:"report"})})]},a.run))})}),e&&e.total>e.runs.length&&s("p",{class:"soft",children:["These are the newest ",e.runs.length," of ",e.total,"."]})]}),!q.value?.simulated&&s(eh,{watch:t})]})}var nh={detect_ms:"noticed",last_rehome_ms:"idle phones moved",elect_ms:"new leader",pg_active_ms:"PG active"},ln=t=>t.fault.value?.from_us??t.head.value?.begin_us??0;function rh({playback:t,lead:e,run:n}){let[r,o]=[t.site.value,t.frame.value];if(!r||!o)return s("section",{children:t.trouble.value});let i=ln(t)-ln(e),a=o.at_us-ln(t),[u,c]=e.window.value,l=p=>e.pauseAt(p-i),h=Object.entries(nh).flatMap(([p,f])=>{let d=n?.timings?.[p];return typeof d=="number"?`${f} ${E(d*1e3)}`:[]});return s("section",{children:[s("h2",{children:[n?.scenario||r.name," ",s("span",{class:`pill ${n?.verdict}`,children:n?.verdict}),s("small",{children:[E(Math.abs(a))," ",a<0?"before":"after"," ",t.fault.value?"the fault":"the start"]})]}),s("p",{class:"soft",children:[Fe(t.run??""),...h].join(" \xB7 ")}),s(hr,{site:r,frame:o,playback:t,lanes:!1,window:[u+i,c+i],seek:l}),s("div",{class:"both",children:[s(In,{site:r,frame:o}),s(ye,{items:o.news,frame:o,seek:l})]})]})}function Ia({playback:t,other:e}){let n=Hn(e),r=Ni().value?.runs,o=ln(t),i=(t.at.value??t.head.value?.at_us??0)-o+ln(n),a=(t.head.value?.read_us??0)>=o;return ot(()=>{t.pauseAt(o),t.zoom((t.site.value?.profile==="lab"?10:300)*I)},[o,a]),ot(()=>n.seek(i),[i,n.head.value]),s("div",{class:"halves even",children:[t,n].map((u,c)=>s(rh,{playback:u,lead:t,run:r?.find(l=>l.run===u.run)},c))})}var ih=5*I,pr=$({});function Ua({playback:t}){let e=Hr(t);return s("select",{"aria-label":"Lessons",value:"",onChange:n=>{let r=n.currentTarget.value;n.currentTarget.value="",n.currentTarget.blur(),Dn(t,r==="-"?"":r)},children:[s("option",{value:"",hidden:!0,children:"Lessons"}),e?.lessons.map(n=>s("option",{value:n.name,children:[n.number,". ",n.title,n.policy&&`: ${n.policy}`]},n.name)),s("option",{value:"-",children:"Start again"})]})}function oh({step:t}){let e=pr.value[t.text],n=r=>e?r===t.answer?"pass":r===e?"fail":"":"";return s("p",{class:"choices",children:[t.choices?.map(r=>s("button",{type:"button",class:n(r),onClick:()=>{pr.value={...pr.value,[t.text]:e??r}},children:r},r)),e&&s("b",{children:[e===t.answer?"Right.":`The answer is \u201C${t.answer}\u201D.`," Go on to see why."]})]})}function sh({rows:t}){return s("table",{class:"comparison",children:[s("thead",{children:s("tr",{children:[s("th",{children:"the same cut"}),s("th",{children:"refuse"}),s("th",{children:"islands"})]})}),s("tbody",{children:t.map(e=>s("tr",{children:[s("td",{children:e.what}),s("td",{children:e.refuse}),s("td",{children:e.islands})]},e.what))})]})}function ah(t,e){if(t.playing.peek())return t.pauseAt(e.at_us);let n=Number(((e.at_us-t.now)/ih).toPrecision(1));t.speed.value=Math.max(t.slow,n),t.playing.value=!0}function uh({playback:t,simulation:e}){let n=e?.lessons.findIndex(o=>o.name===e.scenario)??-1,r=n>=0&&t.drives&&e?.lessons[n+1];return s(H,{children:[(J||t.drives)&&s("a",{class:"button",href:W({view:"verdict"}),children:"Verdict"}),r&&s("button",{type:"button",class:"primary",onClick:()=>Dn(t,r.name),children:r.part>0?`Again under ${r.policy}`:"Next lesson"})]})}function lh({playback:t,simulation:e,title:n}){let r=e.lessons.some(o=>o.name===e.scenario);return s("aside",{class:"lesson",children:[s("p",{children:["You have taken over from the lesson ",s("b",{children:n}),". Click a node or a message to act, and Play or step to let time pass."]}),s("button",{type:"button",onClick:()=>Dn(t,r?e.scenario:""),children:"Start the lesson again"})]})}function Ha({site:t,frame:e,playback:n}){let r=Hr(n);if(!t.lesson)return null;let{title:o,steps:i}=t.lesson,a=n.at.value??e.at_us,u=Math.max(0,i.findLastIndex(f=>f.at_us<=a)),c=i[u],[l,h]=[i.findLast(f=>f.at_us<a),i.find(f=>f.at_us>a)];if(!c)return null;if(r?.actions&&!h&&a>c.at_us)return s(lh,{playback:n,simulation:r,title:o});let p=c.choices&&!pr.value[c.text];return s("aside",{class:"lesson",children:[s("div",{class:a===c.at_us?"":"passed","aria-live":"polite",children:[s("p",{children:[s("b",{children:[o,", ",u+1," of ",i.length,"."]})," ",c.text]}),c.choices&&s(oh,{step:c}),!h&&n.drives&&r?.comparison&&s(sh,{rows:r.comparison})]}),s("span",{class:"actions",children:[n.drives&&h&&s("button",{type:"button",title:"End the lesson here, and go on by hand",onClick:()=>ve(n,{step:"end"}),children:"Take over"}),s("button",{type:"button",disabled:!l,onClick:()=>l&&n.pauseAt(l.at_us),children:"Back"}),h?s("button",{type:"button",class:p?"":"primary",onClick:()=>ah(n,h),children:n.playing.value?"Skip":"Next"}):s(uh,{playback:n,simulation:r})]})]})}var ch=t=>t.type==="append"&&t.fields.entries===0,Ai=t=>t.type.includes("vote"),fh=t=>t.fields.granted===0||!!t.fields.rejected;function ae(t){return fh(t)?"refusal":Ai(t)?t.fields.granted?"granted":"ballot":t.type==="append_result"?"acknowledgement":ch(t)?"heartbeat":"data"}var ue=t=>`${t.from} to ${t.to}: ${t.text}`;function De(t,e){if(!t.due_us)return .45;let n=Math.min(e,t.dropped_us??e),r=i=>(i-t.sent_us)/((t.due_us??0)-t.sent_us);if(!t.delayed_us||!t.delayed_until_us)return r(n);let o=Math.min(r(Math.min(n,t.delayed_us)),.95);return o+(1-o)*Math.max(0,n-t.delayed_us)/(t.delayed_until_us-t.delayed_us)}var Le=(t,e)=>!!t.due_us&&t.sent_us<=e&&!(t.dropped_us&&t.dropped_us<=e)&&De(t,e)<1,dr=t=>t.dropped_us??(t.number&&!t.due_us?t.sent_us:void 0);function mr(t,e){return t.received_us&&t.received_us<=e?"received":t.dropped_us&&t.dropped_us<=e?"dropped":t.due_us?Le(t,e)?t.delayed_us&&t.delayed_us<=e?"delayed":"in flight":"not received":"held up by a cut"}var qa=[0,1,2,3,5,6,7,8],ut=$({});function hh(t,e,n){return t==="down"||t==="hung"||t==="absent"?t:e.member!=="voter"?e.member:e.state==="candidate"&&n.pre_vote?"pre-vote":e.state}function gr(t){return t.raft.nodes.flatMap((e,n)=>{let r=t.processes[n];if(!r?.raft)return[];let o=t.faults.some(c=>c.kind==="unplug"&&c.sides[0].includes(r.name)),a=r.standing==="unreachable"&&!o&&!e.timer_from_us?r.standing:hh(r.standing,r.raft,e),u=Ut(a==="pre-vote"?"candidate":a);return{...e,name:r.name,raft:r.raft,role:a,tone:u,stopped:dt(a)||a==="absent",isolated:o}})}var za=t=>t.filter(e=>e.role==="leader").sort((e,n)=>n.raft.term-e.raft.term)[0],_r=(t,e)=>t&&e>=t.first?t.terms.find(([n])=>e<=n)?.[1]:void 0,cn=t=>kt(qa[t%qa.length]??0);var ph={append:"AppendEntries",append_result:"AppendEntries result",pre_vote:"RequestVote, as a pre-vote",pre_vote_result:"RequestVote result, for a pre-vote",vote:"RequestVote",vote_result:"RequestVote result",snapshot:"InstallSnapshot",timeout_now:"TimeoutNow"},dh={prev:"prevLogIndex",prev_term:"prevLogTerm",commit:"leaderCommit",last:"lastLogIndex",last_term:"lastLogTerm",granted:"voteGranted",rejected:"rejectedIndex"},mh={last:"lastIncludedIndex",last_term:"lastIncludedTerm"};function Wa(){return s("button",{type:"button","aria-label":"Close",onClick:()=>{ut.value={}},children:"\u2715"})}function gh({site:t,playback:e,node:n}){let{name:r}=n,o=t.processes.find(f=>f.name===r);if(!o)return null;let i=n.raft.member==="spare",a=n.stopped&&`${r} is ${n.role}`,u=a||i&&`${r} is a spare`,c=(n.role==="leader"||n.role==="standby")&&`a ${n.role} has no election timer`,l=!q.value?.cuts&&"this needs rehome up --backend netns",h=`${t.phones[0]?.number}`,p=(f,d,m)=>s(V,{playback:e,label:f,words:d,lacks:m});return s(H,{children:[s("div",{class:"actions",children:[p("Kill",["kill",r,"--how","crash","--no-wait"],n.role==="down"&&a),p(n.isolated&&!n.stopped?"Reconnect":"Restart",["start",r,"--no-wait"],Br(o,e.present)),p("Isolate",["kill",r,"--how","unplug","--no-wait"],l||a||n.isolated&&`${r} is isolated`),p("Time out",["raft","timeout",r],u||c),p("Write",["forward",h,"off","--node",r,"--no-wait"],u),p("Snapshot",["raft","snapshot",r,"--no-wait"],u),p(i?"Add":"Remove",["raft",i?"add":"remove",r,"--no-wait"],i&&a)]}),s(Vr,{playback:e,member:o,others:t.processes.filter(f=>f!==o&&f.kind==="node")},r)]})}function _h({site:t,frame:e,playback:n,message:r}){let o=t.election_timeout_us,i=[o/5,o,3*o],[a,u]=nt(i[0]??0),c=r.type==="snapshot"?mh:dh,l=(h,p,f)=>s("button",{type:"button",class:"simulated",disabled:!Le(r,e.at_us),onClick:()=>ve(n,{step:p,message:r.number??0,...f&&{by:`${f/1e3}ms`}}),children:h});return s(H,{children:[s("p",{children:[s("b",{children:ph[r.type]}),", ",mr(r,e.at_us),r.copy_of&&", a copy"]}),s("p",{class:"fields",children:Object.entries({term:r.term,...r.fields}).map(([h,p])=>s("code",{children:[c[h]??h," ",s("b",{children:h==="granted"?`${p===1}`:p})]},h))}),n.drives&&s("div",{class:"actions",children:[l("Drop","drop"),l("Delay","delay",a),l("Duplicate","duplicate",a),s("select",{"aria-label":"The delay",value:a,onChange:h=>u(+h.currentTarget.value),children:i.map(h=>s("option",{value:h,children:["by ",E(h)]},h))})]})]})}function Ya({playback:t,frame:e}){let n=(t.head.value?.at_us??0)-e.at_us;return!t.drives||n<=0?null:s("small",{class:"soft",children:["An action here discards the ",E(n)," after this moment."]})}function Ba(t){let{frame:e,playback:n}=t,r=n.messages.value.find(i=>i.number===ut.value.message&&i.sent_us<=e.at_us),o=gr(n.present??e).find(i=>i.name===ut.value.node);return r?s("div",{class:"hands",children:[s("h2",{children:[ue(r)," ",s(Wa,{})]}),s(_h,{...t,message:r}),s(Ya,{...t})]}):o?s("div",{class:"hands",children:[s("h2",{children:[o.name," ",s("span",{class:`pill ${o.tone}`,children:o.role})," ",s(Wa,{})]}),B()?s("p",{class:"soft",children:["Nothing can be changed here: ",B(),"."]}):s(gh,{...t,node:o}),s(Ya,{...t})]}):s("div",{class:"hands soft",children:[!B()&&s("p",{children:"Click a node to kill it, time it out, or write through it."}),n.traced.value&&s("p",{children:["Click a message to read it",n.drives&&", and to drop, delay or duplicate it",". The ring around a node is its election timer."]})]})}var ja=t=>["heartbeat","acknowledgement"].includes(ae(t))||t.type.startsWith("pre_");function Va({frame:t,playback:e}){let n=e.messages.value.filter(r=>Le(r,t.at_us)).sort((r,o)=>Number(ja(r))-Number(ja(o)));return s("ul",{class:"in-flight","aria-label":"Messages in flight",children:[n.map(r=>s("li",{children:s("button",{type:"button",class:ae(r),"aria-pressed":ut.value.message===r.number,onClick:()=>{e.pauseAt(t.at_us),ut.value={message:r.number}},children:ue(r)})},r.number)),n.length===0&&s("li",{class:"soft",children:"No message is in flight."})]})}function Ie(){let t=me(null),[e,n]=nt({width:0,height:0});return de(()=>{let r=()=>n({width:t.current?.clientWidth??0,height:t.current?.clientHeight??0}),o=new ResizeObserver(r);return r(),t.current&&o.observe(t.current),()=>o.disconnect()},[]),{ref:t,...e}}var[vh,yh]=[112,25],bh=2,xh={committed:"committed",stored:"on its disk, not known to be committed",unstored:"not on its disk yet",compacted:"only in its snapshot"},Ri=t=>t.log?.last??Math.max(t.raft.stored??0,t.raft.applied),Oi=t=>t.raft.committed??t.raft.applied;function Xa(t,e){if(!(e>Ri(t)))return e<=t.compacted?"compacted":e<=Oi(t)?"committed":e<=(t.raft.stored??0)?"stored":"unstored"}function wh(t,e,n){let r=new Set,o=()=>r.size+[...r].filter(u=>u<e&&!r.has(u+1)).length,i=u=>{u<1||u>e||r.has(u)||(r.add(u),o()>t&&r.delete(u))};for(let u of[e,...n,e-1,...n.flatMap(c=>[c-1,c+1])])i(u);for(let u=e;u>e-t;u--)i(u);return[...r].sort((u,c)=>u-c).flatMap(u=>u<e&&!r.has(u+1)?[u,null]:u)}function Ga(t,e,n){let r=Xa(e,n),o=_r(e.log,n);if(!r)return`${e.name} has no entry ${n}`;let i=t.entries[`${n}/${o}`],a=i?.kind==="barrier"?"a barrier, which changes nothing":i?.text,u=`Entry ${n}${o?` of term ${o}`:""} at ${e.name}, ${xh[r]}`;return a?`${u}: ${a}`:u}function kh({view:t,node:e,index:n,progress:r,ghosts:o,point:i}){let a=Xa(e,n),u=_r(e.log,n),c=o&&_r(e.dropped,n),l=[n===t.conflict_at&&"conflict",n===t.differs_at&&"differs",n===Oi(e)&&"commit"];return s("td",{class:l.filter(Boolean).join(" "),title:Ga(t,e,n),onPointerEnter:i,children:[s("i",{class:a??"absent",style:{color:u&&cn(u)},children:s("b",{children:a&&u})}),c&&s("del",{style:{background:cn(c)},title:`overwritten: entry ${n} of term ${c}`,children:c}),s("small",{children:[r?.match===n&&"\u25B2",r?.next===n&&"\u25B7"]})]})}function Mh({nodes:t}){return s("p",{class:"key cells",children:[s("span",{children:[s("i",{class:"committed"})," known to be committed"]}),s("span",{children:[s("i",{class:"stored"})," on its disk"]}),s("span",{children:[s("i",{class:"unstored"})," not on it yet"]}),s("span",{children:[s("i",{class:"compacted"})," in its snapshot"]}),s("span",{children:[s("b",{children:"\u258C"}),"commit index"]}),s("span",{children:"\u25B2 match, \u25B7 next index"}),s("span",{children:[s("i",{class:"differs"})," first difference"]}),s("span",{children:[s("i",{class:"conflict"})," conflict"]}),t.every(e=>!e.log)&&s("span",{children:"This run has not recorded the terms of entries."})]})}function Ka({site:t,frame:e,nodes:n}){let{ref:r,width:o}=Ie(),[i,a]=nt(),u=e.raft,c=za(n),l=g=>e.at_us-(g.dropped_us??-1/0)<bh*t.election_timeout_us,h=Math.max(...n.map(Ri))+1,p=`${h}`.length,f=Math.max(yh,7*p+4),d=Math.max(vh,13*p+72),m=[u.conflict_at,u.differs_at,...n.filter(l).map(g=>g.dropped.first)],b=wh(Math.floor((o-d)/f),h,m.flatMap(g=>g??[])),v=i&&n[i[0]],y=u.registration&&!u.registration.answered_us?u.registration.index:null;return s("section",{class:`logs ${n.length>6?"many":""}`,children:[s("h2",{children:["The logs"," ",s("small",{class:"pointed",children:v?Ga(u,v,i[1]):"each cell shows its term; point at one to read it"})]}),s("div",{ref:r,children:s("table",{class:"log cells",style:{width:`${d+b.length*f}px`},children:[s("thead",{children:s("tr",{children:[s("th",{style:{width:`${d}px`},children:"index"}),b.map((g,T)=>s("th",{class:g&&g===y?"waits":"",children:g??"\u2026"},T))]})}),s("tbody",{children:n.map((g,T)=>s("tr",{class:g.stopped||g.role==="spare"?"aside":"",children:[s("th",{children:[s("b",{children:g.name})," ",s("span",{class:g.tone,children:g.role}),s("small",{children:["commit ",Oi(g),", last ",Ri(g)]})]}),b.map((M,R)=>M===null?s("td",{},`gap ${R}`):s(kh,{view:u,node:g,index:M,progress:c?.followers[g.name],ghosts:l(g),point:()=>a([T,M])},M))]},g.name))})]})}),s(Mh,{nodes:n})]})}function Th(t,e){if(t.provisional)return[[!0,`Phone ${t.phone} asks ${t.node}`],[!0,`${t.node} has no quorum, and answers without a commit`]];let n=Math.floor(e/2)+1,r=t.term&&!t.committed_us?` (${t.holders.length} of ${e})`:"";return[[!0,`Phone ${t.phone} asks ${t.node}`],[!!t.index,`The leader appends its entry${t.index?`, ${t.index}`:""}`],[!!t.committed_us||t.holders.length>=n,`A majority stores that${r}`],[!!t.committed_us,"The leader commits it"]]}function Sh({registration:t,now:e}){return t.answered_us?t.refused?s("li",{class:"refused",children:["Refused: ",t.refused]}):s("li",{class:"done",children:[t.provisional?"Provisionally registered":"Registered",", after ",E(t.answered_us-t.asked_us)]}):s("li",{class:"waits",children:["The phone has waited ",E(e-t.asked_us)]})}function Za({site:t,frame:e,playback:n,nodes:r}){let{registration:o}=e.raft,i=r.filter(u=>u.raft.member==="voter").length,a=o?Th(o,i):[];return s("section",{class:"phone",children:[s("h2",{children:["Meanwhile, a phone",!B()&&s(V,{playback:n,label:"Register",words:["phone",`${t.phones[0]?.number}`,"register"]})]}),o?s("ol",{children:[a.map(([u,c],l)=>s("li",{class:u?"done":"",children:c},l)),s(Sh,{registration:o,now:e.at_us})]}):s("p",{class:"soft",children:"No phone has asked yet."})]})}var[vr,$h,Ch]=[400,290,420],Qa=6,Ph=.08;function Nh(t,e,n,r){let o=2*Math.PI*t/e,[i,a]=[vr/2-n-12,r/2-n-14],u=e<=5?a/(e===3?4:14):0;return[vr/2+i*Math.sin(o),r/2-7+u-a*Math.cos(o)]}function Ah([t,e],[n,r],o,i){let a=Math.hypot(n-t,r-e),[u,c]=[(n-t)/a,(r-e)/a],l=o+i*(a-2*o);return[t+u*l-c*Qa,e+c*l+u*Qa]}var Rh=(t,e)=>({"aria-pressed":t,role:"button",tabindex:0,onClick:e,onKeyDown:n=>n.key==="Enter"&&e()});function Oh({node:t,at:[e,n],radius:r,now:o}){let{timer_from_us:i,timer_until_us:a}=t,u=i&&a&&!t.stopped?Math.max(0,(a-o)/(a-i)):void 0,c=ut.value.node===t.name,l=r<35,h=t.voted_for===t.name?"itself":t.voted_for,p=h&&`${l?"vote:":"voted for"} ${h}`;return s("g",{class:`node ${t.tone} ${t.role} ${t.isolated?"isolated":""} ${l?"small":""}`,transform:`translate(${e} ${n})`,"aria-label":`${t.name}: ${t.role}, term ${t.raft.term}`,...Rh(c,()=>{ut.value=c?{}:{node:t.name}}),children:[s("circle",{class:"body",r:r-4}),u!==void 0&&s("circle",{class:"timer",r,pathLength:1,"stroke-dasharray":`${u} 1`,transform:"rotate(-90)"}),s("text",{class:"name",y:-r/5,textLength:t.name.length>7?1.45*r:void 0,lengthAdjust:"spacingAndGlyphs",children:t.name}),s("text",{class:"role",y:r/6,children:t.role}),s("text",{class:"term",y:r/2+1,textLength:t.raft.term>99?1.25*r:void 0,lengthAdjust:"spacingAndGlyphs",style:{fill:cn(t.raft.term)},children:["term ",t.raft.term]}),s("text",{class:"vote",y:r+13,children:t.isolated?"isolated":p})]})}function Eh({message:t,at:[e,n],choose:r}){let o=ae(t),i={granted:"\u2713",refusal:"\u2715",ballot:"?"}[o],a=t.type==="append"?(t.fields.prev??0)+1:"\u22EF",u=o==="data"?`${a}`:i,c=Math.max(18,7*(u?.length??0)+4);return s("g",{class:`packet ${o} ${ut.value.message===t.number?"chosen":""}`,transform:`translate(${e} ${n})`,onPointerDown:r,children:[s("title",{children:ue(t)}),s("circle",{class:"reach",r:13}),o==="data"?s("rect",{x:-c/2,y:-9,width:c,height:18,rx:4}):s("circle",{r:u?8:5}),s("text",{y:4,children:u})]})}function Fh(t){if(t.kind!=="partition"&&t.kind!=="one_way")return[];let[e,n]=t.sides,r=e.flatMap(o=>n.map(i=>[o,i]));return t.kind==="one_way"?r:[...r,...r.map(([o,i])=>[i,o])]}function Ja({site:t,frame:e,playback:n,nodes:r}){let o=e.at_us,i=Ie(),a=Math.min(Math.max($h,vr*i.height/(i.width||1)),Ch),u=r.length>6?32:40,c=new Map(r.map((f,d)=>[f.name,Nh(d,r.length,u,a)])),l=(f,d,m)=>{let[b,v]=[c.get(f),c.get(d)];return b&&v&&Ah(b,v,u,m)},h=n.messages.value,p=h.filter(f=>{let d=o-(dr(f)??1/0);return d>=0&&d<Ph*t.election_timeout_us});return s("div",{class:"ring",ref:i.ref,children:s("svg",{viewBox:`0 0 ${vr} ${a}`,"aria-label":"The nodes and their messages",children:[e.faults.flatMap(Fh).map(([f,d],m)=>{let[b,v]=[l(f,d,0),l(f,d,.45)];return b&&v&&s("path",{class:"severed",d:`M${b}L${v}m-4-4l8 8m0-8l-8 8`},m)}),r.map(f=>s(Oh,{node:f,at:c.get(f.name)??[0,0],radius:u,now:o},f.name)),p.map(f=>{let d=l(f.from,f.to,De(f,o));return d&&s("path",{class:"lost",d:`M${d}m-5-5l10 10m0-10l-10 10`},f.number)}),h.map(f=>{let d=Le(f,o)&&l(f.from,f.to,De(f,o));return d&&s(Eh,{message:f,at:d,choose:()=>{n.pauseAt(o),ut.value={message:f.number}}},f.number)})]})})}var[Ei,yr,br]=[50,8,16],Dh=4;function Lh({site:t,frame:e,playback:n},r){let[o,i]=[e.terms.at(-1),e.terms.at(-2)],a=o?.at_us??0,u=Math.max(i?.at_us??0,a-Dh*t.election_timeout_us),{value:c}=et(`${r} ${a} ${n.changes.value}`,async()=>r?j("messages",{run:n.run,from_us:u,until_us:a}):void 0),l=c?.messages.filter(f=>Ai(f)&&f.sent_us>u&&f.sent_us<=a)??[],h=l[0]?.sent_us??a,p=Math.max((a-h)/20,100);return{won:o,messages:l,from:h-p,until:a+p}}function Ih({message:t,now:e,x:n,y:r,choose:o}){let i=dr(t),a=t.delayed_until_us??t.due_us??t.sent_us,u=Math.min(e,i??t.received_us??a),c=t.number?Math.min(De(t,u),1):1,l=[n(u),r(t.from)+c*(r(t.to)-r(t.from))],h=t.number&&!["received","in flight","delayed"].includes(mr(t,e));return s("g",{class:`arrow ${ae(t)} ${t.number&&ut.value.message===t.number?"chosen":""}`,onPointerDown:o,children:[s("title",{children:`${ue(t)} (term ${t.term})`}),s("path",{class:"reach",d:`M${n(t.sent_us)} ${r(t.from)}L${l}`}),s("path",{d:`M${n(t.sent_us)} ${r(t.from)}L${l}`,"stroke-dasharray":t.type.startsWith("pre_")?"4 2":void 0}),h?s("path",{class:"lost",d:`M${l}m-3-3l6 6m0-6l-6 6`}):s("circle",{cx:l[0],cy:l[1],r:2.5})]})}function tu({nodes:t,...e}){let{site:n,frame:r,playback:o}=e,{ref:i,width:a,height:u}=Ie(),[c,l]=nt(),h=o.traced.value?[1,4].map(k=>k*n.election_timeout_us):[],p=c??h[0]??0,f=Lh(e,p===0);o.messagesSpan=h.length>0?Math.max(p,n.election_timeout_us):0;let d=r.at_us,[m,b]=p===0?[f.from,f.until]:[d-p,d],v=p===0?f.messages:o.messages.value.filter(k=>k.sent_us<=d),y=t.filter(k=>k.role!=="spare"||v.some(Z=>Z.to===k.name)),g=Math.min(70,Math.max(0,u-br-2*yr)/Math.max(1,y.length-1)),T=2*yr+g*(y.length-1),M=oe([m,b],[Ei,a-10]),R=k=>yr+g*y.findIndex(Z=>Z.name===k),x=p===0?f.won?.at_us??0:d,O=oe([m-x,b-x],[0,1]).ticks(a>450?5:3);return s("section",{class:"space-time",children:[s("h2",{children:["Messages in time",s("select",{"aria-label":"Span of the diagram",value:p,onChange:k=>l(+k.currentTarget.value),children:[h.map(k=>s("option",{value:k,children:["the last ",E(k)]},k)),s("option",{value:0,children:["the last election",f.won&&`, for term ${f.won.term}`]})]})]}),s("div",{ref:i,class:"sheet",style:{minHeight:`${br+2*yr+11*(y.length-1)}px`},children:s("svg",{width:a,height:T+br,"aria-label":"The messages between the nodes over time",children:[y.map(k=>s("path",{class:"grid",d:`M${Ei} ${R(k.name)}H${a}`},k.name)),v.map((k,Z)=>s(Ih,{message:k,now:d,x:M,y:R,choose:()=>{o.pauseAt(Math.min(d,k.sent_us+((k.due_us??k.sent_us)-k.sent_us)/2)),ut.value={message:k.number}}},k.number??Z)),r.terms.map(k=>k.at_us>=m&&s("g",{class:"won",transform:`translate(${M(k.at_us)} ${R(k.leader)})`,children:[s("title",{children:`${k.leader} wins term ${k.term}`}),s("circle",{r:7}),s("text",{y:3.5,children:k.term})]},k.term)),s("rect",{class:"labels",width:Ei-4,height:T}),y.map(k=>s("text",{class:"ink",y:R(k.name)+4,children:k.name.slice(-8)},k.name)),O.map(k=>s("text",{class:"tick",x:M(x+k),y:T+br-4,children:k===0?"0":`${k/1e3} ms`},k))]})}),s("p",{class:"key",children:[s("span",{class:"ballot",children:"vote request (dashed: pre-vote)"}),s("span",{class:"granted",children:"yes"}),s("span",{class:"refusal",children:"no"}),p>0&&s("span",{class:"data",children:"entry"}),p>0&&s("span",{class:"heartbeat",children:"heartbeat, ack"}),h.length===0&&s("span",{children:"This run records when votes are sent, not when they arrive."})]})]})}function Uh({frame:t}){let{step:e,step_us:n}=t.raft;if(e.length===0)return null;let r=t.at_us-n;return s("p",{class:"last-step",children:[s("b",{children:[r<1e3?"Now":`${E(r)} ago`,":"]})," ",e.join("; "),"."]})}function eu(t){let{frame:e,playback:n}=t,r=gr(e);return ot(()=>()=>{n.messagesSpan=0},[n]),s("div",{class:"raft",children:[s("section",{class:"nodes",children:[s("h2",{children:["Nodes",!!n.present?.faults.length&&!B()&&s(V,{playback:n,label:"Heal all",words:["heal","--no-wait"]})]}),s(Ja,{...t,nodes:r}),s(Ba,{...t})]}),s("div",{class:"column",children:[s(Ka,{...t,nodes:r}),s(tu,{...t,nodes:r})]}),s("div",{class:"column",children:[s(Za,{...t,nodes:r}),s("section",{class:"story",children:[n.traced.value&&s("h2",{children:"In flight"}),n.traced.value&&s(Va,{...t}),s("h2",{children:"Votes and catch-ups"}),s(ye,{items:e.raft_news,frame:e,seek:n.pauseAt,precise:!0}),s(Uh,{...t})]})]})]})}var nu=`/* The Raft view. */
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
`;var ru=`/* On top of the style of reports (cluster/page/page_style.c), which has the colours, tables and pills. */
:root {
  --n5: #c9509b;
  --n6: #7f9a1f;
  --n7: #2aa3d6;
  --n8: #9c7a54;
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
`;var zh={"whole run":0,"1 h":3600,"5 min":300,"1 min":60,"10 s":10,"1 s":1},Wh=[.002,.005,.01,.02,.05,.1,.25,1,10,100],Yh={message:"the next Raft message that is sent or received (m)",event:"the next event (\u2192)",election:"the next node that stands for election or wins one (e)"};function xr(t,e){let{faults:n}=t.timeline.value,r=e?n.find(o=>o.from_us>t.now):n.findLast(o=>o.from_us<t.now);r&&t.pauseAt(r.from_us)}function iu(t){let{faults:e}=t.timeline.value,n=e.findLast(r=>r.from_us<=t.now)??e[0];n&&t.replay(n)}function Fi(t,e){let[n,r]=t.window.value;tt.value.other?t.pauseAt(t.now+(e?1:-1)*(r-n)/100):t.stepTo("event",e)}var Di={" ":["Space","pause or play",t=>t.toggle()],ArrowLeft:["\u2190","to the previous event",t=>Fi(t,!1)],ArrowRight:["\u2192","to the next event",t=>Fi(t,!0)],m:["m","to the next Raft message",t=>t.stepTo("message")],e:["e","to the next election",t=>t.stepTo("election")],p:["p","to the previous fault",t=>xr(t,!1)],n:["n","to the next fault",t=>xr(t,!0)],r:["r","replay the last fault slowly",iu],l:["l","back to live, or to the end of a run",t=>t.follow()]};function jh({playback:t,frame:e,live:n}){let r=(t.head.value?.at_us??0)-e.at_us;if(t.simulated)return s("span",{class:"moment",children:[s("b",{children:[(e.at_us/I).toFixed(4)," s"]})," of virtual time",r>0&&`, ${E(r)} before its end`]});let o=t.recorded?`${E(e.at_us-e.begin_us)} into the run`:`${E(r)} ago`;return s("span",{class:"moment",children:[s("b",{children:wt(e,e.at_us,n?0:3)})," UTC",n?" \xB7 drag the bar to wind back":`, ${o}`]})}function Bh({playback:t}){return s("span",{class:"steps",children:[s("button",{type:"button","aria-label":"Previous event",title:"the previous event (\u2190)",onClick:()=>Fi(t,!1),children:"\u2039"}),Object.entries(Yh).map(([e,n])=>s("button",{type:"button","aria-label":`Next ${e}`,title:n,onClick:()=>t.stepTo(e),children:[e," \u203A"]},e))]})}function ou({playback:t,view:e,...n}){let r=t.at.value===null&&!t.recorded&&!t.simulated,o=t.timeline.value.faults.length===0,i=[...new Set([...Wh,t.speed.value])].sort((a,u)=>a-u);return s("footer",{children:[s("div",{class:"controls",children:[s("button",{type:"button",class:"play",onClick:()=>t.toggle(),children:r||t.playing.value?"Pause":"Play"}),e==="raft"&&s(Bh,{playback:t}),s("button",{type:"button","aria-pressed":r,onClick:()=>t.follow(),children:t.recorded||t.simulated?"End":"\u25CF Live"}),s(jh,{...n,playback:t,live:r}),s("span",{class:`to-faults ${e}-view`,children:[s("button",{type:"button",disabled:o,"aria-label":"Previous fault",onClick:()=>xr(t,!1),children:"\u2039"}),s("button",{type:"button",disabled:o,onClick:()=>iu(t),children:"Replay the fault"}),s("button",{type:"button",disabled:o,"aria-label":"Next fault",onClick:()=>xr(t,!0),children:"\u203A"})]}),s("select",{"aria-label":"Speed",value:t.speed.value,onChange:a=>{t.speed.value=+a.currentTarget.value},children:i.map(a=>s("option",{value:a,children:[a,"\xD7"]},a))}),s("select",{"aria-label":"Width of the time bar",value:t.span.value/I,onChange:a=>t.zoom(+a.currentTarget.value*I),children:Object.entries(zh).map(([a,u])=>s("option",{value:u,children:a},a))})]}),s(hr,{...n,playback:t,lanes:e!=="raft",window:t.window.value,seek:t.pauseAt})]})}var su=["fail","pass","inconclusive","does not apply"],au="scenario.yaml";function uu({verdict:t}){let e=t.checks.toSorted((n,r)=>su.indexOf(n.verdict)-su.indexOf(r.verdict));return s("section",{children:[s("h2",{children:["Verdict ",s("span",{class:`pill ${t.verdict}`,children:t.verdict})]}),s("p",{children:t.summary}),t.verdict==="inconclusive"&&s("p",{class:"soft",children:"No check failed. But the run did not give every required check something to judge."}),s("table",{class:"checks",children:s("tbody",{children:e.map((n,r)=>s("tr",{class:n.verdict==="fail"?"worst":"",children:[s("td",{class:"id",children:n.id}),s("td",{children:s("span",{class:`pill ${n.verdict==="does not apply"?"neutral":n.verdict}`,children:n.verdict})}),s("td",{children:[n.title,s("br",{}),s("small",{children:n.observed})]})]},r))})})]})}function Vh({run:t}){return s("section",{children:[s("h2",{children:["Saved"," ",s("a",{href:`data:application/yaml,${encodeURIComponent(t.scenario)}`,download:au,children:"Download the scenario"})]}),s("p",{children:[s("code",{children:["rehome sim --scenario ./",au]})," plays it again, to the digest ",s("b",{class:"digest",children:t.digest}),"."]}),s("p",{children:[s("a",{href:W({run:t.run}),children:"The run"})," is kept, too. To share it as one file, run"," ",s("code",{children:["rehome report ",t.run," --replay -o replay.html"]})]}),s("pre",{children:t.scenario})]})}function Xh({playback:t}){let e=We.value;return ot(()=>{t.drives&&Ye(t)},[]),e?.state===Fn(t)?s("div",{class:"halves",children:[s(uu,{verdict:e}),s(Vh,{run:e})]}):s("section",{children:[s("p",{children:"The verdict covers the whole simulation so far, and saves it as a run and as a scenario file."}),s("p",{children:s("button",{type:"button",class:"primary",disabled:!t.drives,onClick:()=>Ye(t),children:"Judge and save"})})]})}function Gh(){let{value:t}=et("",()=>j("verdict"));return s("div",{class:"whole",children:t&&s(uu,{verdict:t})})}function lu({playback:t}){return t.simulated?s(Xh,{playback:t}):s(Gh,{})}var cu={cluster:"Cluster",raft:"Raft",runs:"Runs",calls:"Calls",verdict:"Verdict"},fu=()=>document.querySelector("dialog")?.showModal();function Li(t,e){return t==="runs"?!J:t==="verdict"?J||!!e?.simulated:e!==null}function Kh(t){let{view:e}=tt.value;return t?e&&(e==="compare"||Li(e,t))?e:t.simulated||t.traced.value?"raft":"cluster":"runs"}function Zh(t,e){let n=t.target.closest(t.key===" "?"button, input, select, summary":"select"),r=Object.keys(cu)[Number(t.key)-1],o=Di[t.key]?.[2];n||t.ctrlKey||t.metaKey||t.altKey||(r&&Li(r,e)&&(location.hash=W({view:r,run:tt.value.run})),t.key==="?"&&fu(),t.key==="Escape"&&(Kt.value=""),o&&e&&(t.preventDefault(),o(e)))}function Qh(){let t=[["1 to 5","the views"],["Tab, Enter","choose a server or a button"],["Esc","close"],...Object.values(Di)];return s("dialog",{children:[s("h2",{children:["Keys"," ",s("button",{type:"button","aria-label":"Close the help",onClick:e=>e.currentTarget.closest("dialog")?.close(),children:"\u2715"})]}),s("table",{children:s("tbody",{children:t.map(([e,n])=>s("tr",{children:[s("td",{children:s("b",{children:e})}),s("td",{children:n})]},e))})})]})}function Jh({playback:t}){let e=t.head.value,n=t.refusal.value&&`This page gets no updates: ${t.refusal.value}.`||t.trouble.value||e?.stale&&`The page is behind: ${e.stale}.`||e?.events_missing&&`The recording has a gap: ${pt(e.events_missing,"event")} missing.`||e?.faults_left_out&&"There were too many faults at once; `rehome faults` lists them all.";return n?s("p",{class:"notice inconclusive",role:"alert",children:n}):null}function tp({playback:t,view:e}){let[n,r]=[t?.site.value,t?.frame.value],o=t&&n&&r&&{playback:t,site:n,frame:r},{other:i}=tt.value,a=ft(()=>s(La,{watch:()=>{t?.follow(),location.hash=""}}),[t]),u={raft:eu,calls:Eo,verdict:lu}[e]??Yo;return s(H,{children:[o&&!i&&e!=="runs"&&s(Ha,{...o}),s("main",{children:e==="runs"?a:o&&(i?s(Ia,{playback:t,other:i}):s(u,{...o}))}),o&&s(ou,{...o,view:e})]})}function ep(){let{run:t}=tt.value,e=Hn(t,J||!!(t??q.value?.cluster)),n=Kh(e),r=e?.site.value?.name;return ot(()=>{document.title=r?`${r} \xB7 rehome`:"rehome",document.onkeydown=o=>Zh(o,e)},[r,e]),s(H,{children:[s("header",{children:[s("img",{src:document.querySelector("link[rel=icon]")?.href,alt:""}),s("b",{children:"rehome"}),s("nav",{children:Object.entries(cu).map(([o,i])=>Li(o,e)&&s("a",{href:W({view:o,run:t}),"aria-current":o===n,children:i},o))}),s("span",{class:"where",children:[r&&s(H,{children:["site ",s("b",{children:r})]}),t&&(Fe(t)===t?", recorded ":`, recorded ${Fe(t)} `),J&&", a replay",e?.simulated&&", simulated",t&&q.value?.cluster&&s("a",{href:W({}),children:["back to the ",q.value.simulated?"simulation":"running cluster"]})]}),e?.drives&&s("a",{class:"button",href:W({view:"verdict"}),title:"Judge this run, and save it as a scenario",children:"Save"}),e?.drives&&s(Ua,{playback:e}),s("button",{type:"button","aria-label":"Keys",onClick:fu,children:"?"})]}),e&&s(Jh,{playback:e}),s($o,{}),s(tp,{playback:e,view:n},t),s(Qh,{})]})}var hu=new CSSStyleSheet;hu.replaceSync(ru+nu);document.adoptedStyleSheets=[hu];j("session").then(t=>{q.value=t,Ar(s(ep,{}),document.body)},t=>Ar(s("p",{class:"notice fail",role:"alert",children:["The page cannot be shown: ",It(t),"."]}),document.body));})();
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
