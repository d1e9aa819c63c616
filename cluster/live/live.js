"use strict";(()=>{var ie,C,ai,er,At,ri,ui,li,Je,Jn,$n,ci,rr,tr,nr,fa,ne={},ee=[],ha=/acit|ex(?:s|g|n|p|$)|rph|grid|ows|mnc|ntw|ine[ch]|zoo|^ord|itera/i,oe=Array.isArray;function kt(t,n){for(var e in n)t[e]=n[e];return t}function ir(t){t&&t.parentNode&&t.parentNode.removeChild(t)}function or(t,n,e){var r,o,i,s={};for(i in n)i=="key"?r=n[i]:i=="ref"?o=n[i]:s[i]=n[i];if(arguments.length>2&&(s.children=arguments.length>3?ie.call(arguments,2):e),typeof t=="function"&&t.defaultProps!=null)for(i in t.defaultProps)s[i]===void 0&&(s[i]=t.defaultProps[i]);return te(t,s,r,o,null)}function te(t,n,e,r,o){var i={type:t,props:n,key:e,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:o??++ai,__i:-1,__u:0};return o==null&&C.vnode!=null&&C.vnode(i),i}function W(t){return t.children}function an(t,n){this.props=t,this.context=n}function Ht(t,n){if(n==null)return t.__?Ht(t.__,t.__i+1):null;for(var e;n<t.__k.length;n++)if((e=t.__k[n])!=null&&e.__e!=null)return e.__e;return typeof t.type=="function"?Ht(t):null}function pa(t){if(t.__P&&t.__d){var n=t.__v,e=n.__e,r=[],o=[],i=kt({},n);i.__v=n.__v+1,C.vnode&&C.vnode(i),sr(t.__P,i,n,t.__n,t.__P.namespaceURI,32&n.__u?[e]:null,r,e??Ht(n),!!(32&n.__u),o),i.__v=n.__v,i.__.__k[i.__i]=i,mi(r,i,o),n.__e=n.__=null,i.__e!=e&&fi(i)}}function fi(t){if((t=t.__)!=null&&t.__c!=null)return t.__e=t.__c.base=null,t.__k.some(function(n){if(n!=null&&n.__e!=null)return t.__e=t.__c.base=n.__e}),fi(t)}function ii(t){(!t.__d&&(t.__d=!0)&&At.push(t)&&!re.__r++||ri!=C.debounceRendering)&&((ri=C.debounceRendering)||ui)(re)}function re(){try{for(var t,n=1;At.length;)At.length>n&&At.sort(li),t=At.shift(),n=At.length,pa(t)}finally{At.length=re.__r=0}}function hi(t,n,e,r,o,i,s,a,c,l,h){var p,f,d,_,w,y,g=r&&r.__k||ee,v=n.length;for(c=da(e,n,g,c,v),p=0;p<v;p++)(d=e.__k[p])!=null&&(f=d.__i!=-1&&g[d.__i]||ne,d.__i=p,y=sr(t,d,f,o,i,s,a,c,l,h),_=d.__e,d.ref&&f.ref!=d.ref&&(f.ref&&ar(f.ref,null,d),h.push(d.ref,d.__c||_,d)),w==null&&_!=null&&(w=_),4&d.__u?(c=pi(d,c,t),f.__e&&(f.__e=null)):typeof d.type=="function"&&y!==void 0?c=y:_&&(c=_.nextSibling),d.__u&=-7);return e.__e=w,c}function da(t,n,e,r,o){var i,s,a,c,l,h=e.length,p=h,f=0;for(t.__k=new Array(o),i=0;i<o;i++)(s=n[i])!=null&&typeof s!="boolean"&&typeof s!="function"?(typeof s=="string"||typeof s=="number"||typeof s=="bigint"||s.constructor==String?s=t.__k[i]=te(null,s,null,null,null):oe(s)?s=t.__k[i]=te(W,{children:s},null,null,null):s.constructor===void 0&&s.__b>0?s=t.__k[i]=te(s.type,s.props,s.key,s.ref?s.ref:null,s.__v):t.__k[i]=s,c=i+f,s.__=t,s.__b=t.__b+1,a=null,(l=s.__i=ma(s,e,c,p))!=-1&&(p--,(a=e[l])&&(a.__u|=2)),a==null||a.__v==null?(l==-1&&(o>h?f--:o<h&&f++),typeof s.type!="function"&&(s.__u|=4)):l!=c&&(l==c-1?f--:l==c+1?f++:(l>c?f--:f++,s.__u|=4))):t.__k[i]=null;if(p)for(i=0;i<h;i++)(a=e[i])!=null&&(2&a.__u)==0&&(a.__e==r&&(r=Ht(a)),gi(a,a));return r}function pi(t,n,e){var r,o;if(typeof t.type=="function"){for(r=t.__k,o=0;r&&o<r.length;o++)r[o]&&(r[o].__=t,n=pi(r[o],n,e));return n}t.__e!=n&&(n&&t.type&&!n.parentNode&&(n=Ht(t)),n=e.insertBefore(t.__e,n||null));do n=n&&n.nextSibling;while(n!=null&&n.nodeType==8);return n}function ma(t,n,e,r){var o,i,s,a=t.key,c=t.type,l=n[e],h=l!=null&&(2&l.__u)==0;if(l===null&&a==null||h&&a==l.key&&c==l.type)return e;if(r>(h?1:0)){for(o=e-1,i=e+1;o>=0||i<n.length;)if((l=n[s=o>=0?o--:i++])!=null&&(2&l.__u)==0&&a==l.key&&c==l.type)return s}return-1}function oi(t,n,e){n[0]=="-"?t.setProperty(n,e??""):t[n]=e==null?"":typeof e!="number"||ha.test(n)?e:e+"px"}function Qn(t,n,e,r,o){var i,s;t:if(n=="style")if(typeof e=="string")t.style.cssText=e;else{if(typeof r=="string"&&(t.style.cssText=r=""),r)for(n in r)e&&n in e||oi(t.style,n,"");if(e)for(n in e)r&&e[n]==r[n]||oi(t.style,n,e[n])}else if(n[0]=="o"&&n[1]=="n")i=n!=(n=n.replace(ci,"$1")),s=n.toLowerCase(),n=s in t||n=="onFocusOut"||n=="onFocusIn"?s.slice(2):n.slice(2),t.l||(t.l={}),t.l[n+i]=e,e?r?e[$n]=r[$n]:(e[$n]=rr,t.addEventListener(n,i?nr:tr,i)):t.removeEventListener(n,i?nr:tr,i);else{if(o=="http://www.w3.org/2000/svg")n=n.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(n!="width"&&n!="height"&&n!="href"&&n!="list"&&n!="form"&&n!="tabIndex"&&n!="download"&&n!="rowSpan"&&n!="colSpan"&&n!="role"&&n!="popover"&&n in t)try{t[n]=e??"";break t}catch{}typeof e=="function"||(e==null||e===!1&&n[4]!="-"?t.removeAttribute(n):t.setAttribute(n,n=="popover"&&e==1?"":e))}}function si(t){return function(n){if(this.l){var e=this.l[n.type+t];if(n[Jn]==null)n[Jn]=rr++;else if(n[Jn]<e[$n])return;return e(C.event?C.event(n):n)}}}function sr(t,n,e,r,o,i,s,a,c,l){var h,p,f,d,_,w,y,g,v,M,T,D,b,E,j,ot,Y=n.type;if(n.constructor!==void 0)return null;128&e.__u&&(c=!!(32&e.__u),i=[a=n.__e=e.__e]),(h=C.__b)&&h(n);t:if(typeof Y=="function"){p=s.length;try{if(v=n.props,M=Y.prototype&&Y.prototype.render,T=(h=Y.contextType)&&r[h.__c],D=h?T?T.props.value:h.__:r,e.__c?g=(f=n.__c=e.__c).__=f.__E:(M?n.__c=f=new Y(v,D):(n.__c=f=new an(v,D),f.constructor=Y,f.render=ga),T&&T.sub(f),f.state||(f.state={}),f.__n=r,d=f.__d=!0,f.__h=[],f._sb=[]),M&&f.__s==null&&(f.__s=f.state),M&&Y.getDerivedStateFromProps!=null&&(f.__s==f.state&&(f.__s=kt({},f.__s)),kt(f.__s,Y.getDerivedStateFromProps(v,f.__s))),_=f.props,w=f.state,f.__v=n,d)M&&Y.getDerivedStateFromProps==null&&f.componentWillMount!=null&&f.componentWillMount(),M&&f.componentDidMount!=null&&f.__h.push(f.componentDidMount);else{if(M&&Y.getDerivedStateFromProps==null&&v!==_&&f.componentWillReceiveProps!=null&&f.componentWillReceiveProps(v,D),n.__v==e.__v||!f.__e&&f.shouldComponentUpdate!=null&&f.shouldComponentUpdate(v,f.__s,D)===!1){n.__v!=e.__v&&(f.props=v,f.state=f.__s,f.__d=!1),n.__e=e.__e,n.__k=e.__k,n.__k.some(function(st){st&&(st.__=n)}),ee.push.apply(f.__h,f._sb),f._sb=[],f.__h.length&&s.push(f),a=Ht(e);break t}f.componentWillUpdate!=null&&f.componentWillUpdate(v,f.__s,D),M&&f.componentDidUpdate!=null&&f.__h.push(function(){f.componentDidUpdate(_,w,y)})}if(f.context=D,f.props=v,f.__P=t,f.__e=!1,b=C.__r,E=0,M)f.state=f.__s,f.__d=!1,b&&b(n),h=f.render(f.props,f.state,f.context),ee.push.apply(f.__h,f._sb),f._sb=[];else do f.__d=!1,b&&b(n),h=f.render(f.props,f.state,f.context),f.state=f.__s;while(f.__d&&++E<25);f.state=f.__s,f.getChildContext!=null&&(r=kt(kt({},r),f.getChildContext())),M&&!d&&f.getSnapshotBeforeUpdate!=null&&(y=f.getSnapshotBeforeUpdate(_,w)),j=h!=null&&h.type===W&&h.key==null?_i(h.props.children):h,a=hi(t,oe(j)?j:[j],n,e,r,o,i,s,a,c,l),f.base=n.__e,n.__u&=-161,f.__h.length&&s.push(f),g&&(f.__E=f.__=null)}catch(st){if(s.length=p,n.__v=null,c||i!=null){if(st.then){for(n.__u|=c?160:128;a&&a.nodeType==8&&a.nextSibling;)a=a.nextSibling;i!=null&&(i[i.indexOf(a)]=null),n.__e=a}else if(i!=null)for(ot=i.length;ot--;)ir(i[ot])}else n.__e=e.__e;n.__k==null&&(n.__k=e.__k||[]),st.then||di(n),C.__e(st,n,e)}}else i==null&&n.__v==e.__v?(n.__k=e.__k,n.__e=e.__e):a=n.__e=_a(e.__e,n,e,r,o,i,s,c,l);return(h=C.diffed)&&h(n),128&n.__u?void 0:a}function di(t){t&&(t.__c&&(t.__c.__e=!0),t.__k&&t.__k.some(di))}function mi(t,n,e){for(var r=0;r<e.length;r++)ar(e[r],e[++r],e[++r]);C.__c&&C.__c(n,t),t.some(function(o){try{t=o.__h,o.__h=[],t.some(function(i){i.call(o)})}catch(i){C.__e(i,o.__v)}})}function _i(t){return typeof t!="object"||t==null||t.__b>0?t:oe(t)?t.map(_i):t.constructor!==void 0?null:kt({},t)}function _a(t,n,e,r,o,i,s,a,c){var l,h,p,f,d,_,w,y=e.props||ne,g=n.props,v=n.type;if(v=="svg"?o="http://www.w3.org/2000/svg":v=="math"?o="http://www.w3.org/1998/Math/MathML":o||(o="http://www.w3.org/1999/xhtml"),i!=null){for(l=0;l<i.length;l++)if((d=i[l])&&"setAttribute"in d==!!v&&(v?d.localName==v:d.nodeType==3)){t=d,i[l]=null;break}}if(t==null){if(v==null)return document.createTextNode(g);t=document.createElementNS(o,v,g.is&&g),a&&(C.__m&&C.__m(n,i),a=!1),i=null}if(v==null)y===g||a&&t.data==g||(t.data=g);else{if(i=v=="textarea"&&g.defaultValue!=null?null:i&&ie.call(t.childNodes),!a&&i!=null)for(y={},l=0;l<t.attributes.length;l++)y[(d=t.attributes[l]).name]=d.value;for(l in y)d=y[l],l=="dangerouslySetInnerHTML"?p=d:l=="children"||l in g||l=="value"&&"defaultValue"in g||l=="checked"&&"defaultChecked"in g||Qn(t,l,null,d,o);for(l in g)d=g[l],l=="children"?f=d:l=="dangerouslySetInnerHTML"?h=d:l=="value"?_=d:l=="checked"?w=d:a&&typeof d!="function"||y[l]===d||Qn(t,l,d,y[l],o);if(h)a||p&&(h.__html==p.__html||h.__html==t.innerHTML)||(t.innerHTML=h.__html),n.__k=[];else if(p&&(t.innerHTML=""),hi(n.type=="template"?t.content:t,oe(f)?f:[f],n,e,r,v=="foreignObject"?"http://www.w3.org/1999/xhtml":o,i,s,i?i[0]:e.__k&&Ht(e,0),a,c),i!=null)for(l=i.length;l--;)ir(i[l]);a&&v!="textarea"||(l="value",v=="progress"&&_==null?t.removeAttribute("value"):_!=null&&(_!==t[l]||v=="progress"&&!_||v=="option"&&_!=y[l])&&Qn(t,l,_,y[l],o),l="checked",w!=null&&w!=t[l]&&Qn(t,l,w,y[l],o))}return t}function ar(t,n,e){try{if(typeof t=="function"){var r=typeof t.__u=="function";r&&t.__u(),r&&n==null||(t.__u=t(n))}else t.current=n}catch(o){C.__e(o,e)}}function gi(t,n,e){var r,o;if(C.unmount&&C.unmount(t),(r=t.ref)&&(r.current&&r.current!=t.__e||ar(r,null,n)),(r=t.__c)!=null){if(r.componentWillUnmount)try{r.componentWillUnmount()}catch(i){C.__e(i,n)}r.base=r.__P=r.__n=null}if(r=t.__k)for(o=0;o<r.length;o++)r[o]&&gi(r[o],n,e||typeof t.type!="function");e||ir(t.__e),t.__c=t.__=t.__e=void 0}function ga(t,n,e){return this.constructor(t,e)}function ur(t,n,e){var r,o,i,s;n==document&&(n=document.documentElement),C.__&&C.__(t,n),o=(r=typeof e=="function")?null:e&&e.__k||n.__k,i=[],s=[],sr(n,t=(!r&&e||n).__k=or(W,null,[t]),o||ne,ne,n.namespaceURI,!r&&e?[e]:o?null:n.firstChild?ie.call(n.childNodes):null,i,!r&&e?e:o?o.__e:n.firstChild,r,s),mi(i,t,s),t.props.children=null}ie=ee.slice,C={__e:function(t,n,e,r){for(var o,i,s;n=n.__;)if((o=n.__c)&&!o.__)try{if((i=o.constructor)&&i.getDerivedStateFromError!=null&&(o.setState(i.getDerivedStateFromError(t)),s=o.__d),o.componentDidCatch!=null&&(o.componentDidCatch(t,r||{}),s=o.__d),s)return o.__E=o}catch(a){t=a}throw t}},ai=0,er=function(t){return t!=null&&t.constructor===void 0},an.prototype.setState=function(t,n){var e;e=this.__s!=null&&this.__s!=this.state?this.__s:this.__s=kt({},this.state),typeof t=="function"&&(t=t(kt({},e),this.props)),t&&kt(e,t),t!=null&&this.__v&&(n&&this._sb.push(n),ii(this))},an.prototype.forceUpdate=function(t){this.__v&&(this.__e=!0,t&&this.__h.push(t),ii(this))},an.prototype.render=W,At=[],ui=typeof Promise=="function"?Promise.prototype.then.bind(Promise.resolve()):setTimeout,li=function(t,n){return t.__v.__b-n.__v.__b},re.__r=0,Je=Math.random().toString(8),Jn="__d"+Je,$n="__a"+Je,ci=/(PointerCapture)$|Capture$/i,rr=0,tr=si(!1),nr=si(!0),fa=0;var un,F,lr,yi,ae=0,Si=[],U=C,vi=U.__b,xi=U.__r,bi=U.diffed,wi=U.__c,ki=U.unmount,Mi=U.__;function ue(t,n){U.__h&&U.__h(F,t,ae||n),ae=0;var e=F.__H||(F.__H={__:[],__h:[]});return t>=e.__.length&&e.__.push({}),e.__[t]}function Pt(t){return ae=1,ya(Ci,t)}function ya(t,n,e){var r=ue(un++,2);if(r.t=t,!r.__c&&(r.__=[e?e(n):Ci(void 0,n),function(a){var c=r.__N?r.__N[0]:r.__[0],l=r.t(c,a);c!==l&&(r.__N=[l,r.__[1]],r.__c.setState({}))}],r.__c=F,!F.__f)){var o=function(a,c,l){if(!r.__c.__H)return!0;var h=!1,p=r.__c.props!==a;if(r.__c.__H.__.some(function(d){if(d.__N){h=!0;var _=d.__[0];d.__=d.__N,d.__N=void 0,_!==d.__[0]&&(p=!0)}}),i){var f=i.call(this,a,c,l);return h?f||p:f}return!h||p};F.__f=!0;var i=F.shouldComponentUpdate,s=F.componentWillUpdate;F.componentWillUpdate=function(a,c,l){if(this.__e){var h=i;i=void 0,o(a,c,l),i=h}s&&s.call(this,a,c,l)},F.shouldComponentUpdate=o}return r.__N||r.__}function _t(t,n){var e=ue(un++,3);!U.__s&&fr(e.__H,n)&&(e.__=t,e.u=n,F.__H.__h.push(e))}function le(t,n){var e=ue(un++,4);!U.__s&&fr(e.__H,n)&&(e.__=t,e.u=n,F.__h.push(e))}function ce(t){return ae=5,tt(function(){return{current:t}},[])}function tt(t,n){var e=ue(un++,7);return fr(e.__H,n)&&(e.__=t(),e.__H=n,e.__h=t),e.__}function va(){for(var t;t=Si.shift();){var n=t.__H;if(t.__P&&n)try{n.__h.some(se),n.__h.some(cr),n.__h=[]}catch(e){n.__h=[],U.__e(e,t.__v)}}}U.__b=function(t){F=null,vi&&vi(t)},U.__=function(t,n){t&&n.__k&&n.__k.__m&&(t.__m=n.__k.__m),Mi&&Mi(t,n)},U.__r=function(t){xi&&xi(t),un=0;var n=(F=t.__c).__H;n&&(lr===F?(n.__h=[],F.__h=[],n.__.some(function(e){e.__N&&(e.__=e.__N),e.u=e.__N=void 0})):(n.__h.some(se),n.__h.some(cr),n.__h=[],un=0)),lr=F},U.diffed=function(t){bi&&bi(t);var n=t.__c;n&&n.__H&&(n.__H.__h.length&&(Si.push(n)!==1&&yi===U.requestAnimationFrame||((yi=U.requestAnimationFrame)||xa)(va)),n.__H.__.some(function(e){e.u&&(e.__H=e.u,e.u=void 0)})),lr=F=null},U.__c=function(t,n){n.some(function(e){try{e.__h.some(se),e.__h=e.__h.filter(function(r){return!r.__||cr(r)})}catch(r){n.some(function(o){o.__h&&(o.__h=[])}),n=[],U.__e(r,e.__v)}}),wi&&wi(t,n)},U.unmount=function(t){ki&&ki(t);var n,e=t.__c;e&&e.__H&&(e.__H.__.some(function(r){try{se(r)}catch(o){n=o}}),e.__H=void 0,n&&U.__e(n,e.__v))};var Ti=typeof requestAnimationFrame=="function";function xa(t){var n,e=function(){clearTimeout(r),Ti&&cancelAnimationFrame(n),setTimeout(t)},r=setTimeout(e,35);Ti&&(n=requestAnimationFrame(e))}function se(t){var n=F,e=t.__c;typeof e=="function"&&(t.__c=void 0,e()),F=n}function cr(t){var n=F;t.__c=t.__(),F=n}function fr(t,n){return!t||t.length!==n.length||n.some(function(e,r){return e!==t[r]})}function Ci(t,n){return typeof n=="function"?n(t):n}var ba=Symbol.for("preact-signals");function de(){if(Mt>1)Mt--;else{var t,n=!1;for((function(){var o=he;for(he=void 0;o!==void 0;){var i=o.S;if(i.v===o.v)for(var s=i.t;s!==void 0;s=s.x)s.i===o.i&&(s.i=i.i);o=o.o}})();An!==void 0;){var e=An;for(An=void 0,fe++;e!==void 0;){var r=e.u;if(e.u=void 0,e.f&=-3,!(8&e.f)&&Ni(e))try{e.c()}catch(o){n||(t=o,n=!0)}e=r}}if(fe=0,Mt--,n)throw t}}function qt(t){if(Mt>0)return t();hr=++wa,Mt++;try{return t()}finally{de()}}var Nn,R=void 0;function Yt(t){var n=R,e=Nn;R=void 0,Nn=void 0;try{return t()}finally{R=n,Nn=e}}var An=void 0,Mt=0,fe=0,wa=0,hr=0,he=void 0,pe=0;function $i(t){if(R!==void 0){var n=t.n;if(n===void 0||n.t!==R)return n={i:0,S:t,p:R.s,n:void 0,t:R,e:void 0,x:void 0,r:n},R.s!==void 0&&(R.s.n=n),R.s=n,t.n=n,32&R.f&&t.S(n),n;if(n.i===-1)return n.i=0,n.n!==void 0&&(n.n.p=n.p,n.p!==void 0&&(n.p.n=n.n),n.p=R.s,n.n=void 0,R.s.n=n,R.s=n),n}}function O(t,n){this.v=t,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=n?.watched,this.Z=n?.unwatched,this.name=n?.name}O.prototype.brand=ba;O.prototype.h=function(){return!0};O.prototype.S=function(t){var n=this,e=this.t;e!==t&&t.e===void 0&&(t.x=e,this.t=t,e!==void 0?e.e=t:Yt(function(){var r;(r=n.W)==null||r.call(n)}))};O.prototype.U=function(t){var n=this;if(this.t!==void 0){var e=t.e,r=t.x;e!==void 0&&(e.x=r,t.e=void 0),r!==void 0&&(r.e=e,t.x=void 0),t===this.t&&(this.t=r,r===void 0&&Yt(function(){var o;(o=n.Z)==null||o.call(n)}))}};O.prototype.subscribe=function(t){var n=this;return zt(function(){var e=n.value;Yt(function(){return t(e)})},{name:"sub"})};O.prototype.valueOf=function(){return this.value};O.prototype.toString=function(){return this.value+""};O.prototype.toJSON=function(){return this.value};O.prototype.peek=function(){var t=this;return Yt(function(){return t.value})};Object.defineProperty(O.prototype,"value",{get:function(){var t=$i(this);return t!==void 0&&(t.i=this.i),this.v},set:function(t){if(t!==this.v){if(fe>100)throw new Error("Cycle detected");(function(e){Mt!==0&&fe===0&&e.l!==hr&&(e.l=hr,he={S:e,v:e.v,i:e.i,o:he})})(this),this.v=t,this.i++,pe++,Mt++;try{for(var n=this.t;n!==void 0;n=n.x)n.t.N()}finally{de()}}}});function P(t,n){return new O(t,n)}function Ni(t){for(var n=t.s;n!==void 0;n=n.n)if(n.S.i!==n.i||!n.S.h()||n.S.i!==n.i)return!0;return!1}function Ai(t){for(var n=t.s;n!==void 0;n=n.n){var e=n.S.n;if(e!==void 0&&(n.r=e),n.S.n=n,n.i=-1,n.n===void 0){t.s=n;break}}}function Pi(t){for(var n=t.s,e=void 0;n!==void 0;){var r=n.p;n.i===-1?(n.S.U(n),r!==void 0&&(r.n=n.n),n.n!==void 0&&(n.n.p=r)):e=n,n.S.n=n.r,n.r!==void 0&&(n.r=void 0),n=r}t.s=e}function Wt(t,n){O.call(this,void 0,n),this.x=t,this.s=void 0,this.g=pe-1,this.f=4}Wt.prototype=new O;Wt.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===pe))return!0;if(this.g=pe,this.f|=1,this.i>0&&!Ni(this))return this.f&=-2,!0;var t=R;try{Ai(this),R=this;var n=this.x();(16&this.f||this.v!==n||this.i===0)&&(this.v=n,this.f&=-17,this.i++)}catch(e){this.v=e,this.f|=16,this.i++}return R=t,Pi(this),this.f&=-2,!0};Wt.prototype.S=function(t){if(this.t===void 0){this.f|=36;for(var n=this.s;n!==void 0;n=n.n)n.S.S(n)}O.prototype.S.call(this,t)};Wt.prototype.U=function(t){if(this.t!==void 0&&(O.prototype.U.call(this,t),this.t===void 0)){this.f&=-33;for(var n=this.s;n!==void 0;n=n.n)n.S.U(n)}};Wt.prototype.N=function(){if(!(2&this.f)){this.f|=6;for(var t=this.t;t!==void 0;t=t.x)t.t.N()}};Object.defineProperty(Wt.prototype,"value",{get:function(){if(1&this.f)throw new Error("Cycle detected");var t=$i(this);if(this.h(),t!==void 0&&(t.i=this.i),16&this.f)throw this.v;return this.v}});function Et(t,n){return new Wt(t,n)}function Ei(t){var n=t.j;if(t.j=void 0,typeof n=="function"){Mt++;var e=R;R=void 0;try{n()}catch(r){throw t.x=void 0,t.f&=-2,t.f|=8,pr(t),r}finally{R=e,de()}}}function pr(t){for(var n=t.s;n!==void 0;n=n.n)n.S.U(n);t.s=void 0,Ei(t)}function ka(t){if(R!==this)throw new Error("Out-of-order effect");Pi(this),R=t,this.f&=-2;try{8&this.f&&pr(this)}finally{de()}}function ln(t,n){this.x=t,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=n?.name,Nn&&Nn.push(this)}ln.prototype.c=function(){var t=this.S();try{if(8&this.f||this.x===void 0)return;var n=this.x();typeof n=="function"&&(this.j=n)}finally{t()}};ln.prototype.S=function(){if(1&this.f)throw new Error("Cycle detected");this.f|=1,this.f&=-9,Ei(this),Ai(this),Mt++;var t=R;return R=this,ka.bind(this,t)};ln.prototype.N=function(){2&this.f||(this.f|=2,this.u=An,An=this)};ln.prototype.d=function(){this.x=void 0,this.f|=8,1&this.f||pr(this)};ln.prototype.dispose=function(){this.d()};function zt(t,n){var e=new ln(t,n);try{e.c()}catch(o){throw e.d(),o}var r=e.d.bind(e);return r[Symbol.dispose]=r,r}var Ri,_e,me,Ta=typeof window<"u"&&!!window.__PREACT_SIGNALS_DEVTOOLS__;var Di=[];zt(function(){Ri=this.N})();function jt(t,n){C[t]=n.bind(null,C[t]||function(){})}function Pn(t){if(me){var n=me;me=void 0,n()}me=t&&t.S()}function Fi(t){var n=this,e=t.data,r=Ca(e);r.name="ReactiveDom",r.value=e;var o=tt(function(){for(var a=n,c=n.__v;c=c.__;)if(c.__c){c.__c.__$f|=4;break}var l=Et(function(){var d=r.value.value;return d===0?0:d===!0?"":d||""}),h=Et(function(){return!Array.isArray(l.value)&&!er(l.value)}),p=zt(function(){if(this.N=Ui,h.value){var d=l.value;a.__v&&a.__v.__e&&a.__v.__e.nodeType===3&&(a.__v.__e.data=d)}}),f=n.__$u.d;return n.__$u.d=function(){p(),f.call(this)},[h,l]},[]),i=o[0],s=o[1];return i.value?s.peek():s.value}Fi.displayName="ReactiveTextNode";Object.defineProperties(O.prototype,{constructor:{configurable:!0,value:or(W,null).constructor},type:{configurable:!0,value:Fi},props:{configurable:!0,get:function(){var t=this;return{data:{get value(){return t.value}}}}},__b:{configurable:!0,value:1}});jt("__b",function(t,n){if(Pn(),_e=void 0,typeof n.type=="string"){var e,r=n.props;for(var o in r)if(o!=="children"){var i=r[o];i instanceof O&&(e||(n.__np=e={}),e[o]=i,r[o]=i.peek())}}t(n)});jt("__r",function(t,n){if(t(n),n.type!==W){Pn();var e,r=n.__c;r&&(r.__$f&=-2,(e=r.__$u)===void 0&&(r.__$u=e=(function(o,i){var s;return zt(function(){s=this},{name:i}),s.c=o,s})((function(o){return function(){var i;Ta&&((i=this.y)==null||i.call(this)),o.__$f|=1,o.setState({})}})(r),typeof n.type=="function"?n.type.displayName||n.type.name:""))),_e=r,Pn(e)}});jt("__e",function(t,n,e,r){Pn(),_e=void 0,t(n,e,r)});jt("diffed",function(t,n){Pn(),_e=void 0;var e;if(typeof n.type=="string"&&(e=n.__e)){var r=n.__np,o=n.props,i=e.U;if(i)for(var s in i){var a=i[s];a===void 0||r&&s in r||(a.d(),i[s]=void 0)}if(r){i||(i={},e.U=i);for(var c in r){var l=i[c],h=r[c];l===void 0?(l=Sa(e,c,h,o),i[c]=l):l.o(h,o)}}}t(n)});function Sa(t,n,e,r){var o=n in t&&t.ownerSVGElement===void 0,i=P(e);return{o:function(s,a){i.value=s,r=a},d:zt(function(){this.N=Ui;var s=i.value.value;r[n]!==s&&(r[n]=s,o?t[n]=s:s!=null&&(s!==!1||n[4]==="-")?t.setAttribute(n,s):t.removeAttribute(n))})}}jt("unmount",function(t,n){if(typeof n.type=="string"){var e=n.__e;if(e){var r=e.U;if(r){e.U=void 0;for(var o in r){var i=r[o];i&&i.d()}}}var s=n.__np;if(s){var a=n.props;for(var c in s)a[c]=s[c]}n.__np=void 0}else{var l=n.__c;if(l){l.__$f|=8;var h=l.__$u;h&&(l.__$u=void 0,h.d());var p=l.__$m;if(p){l.__$m=void 0;for(var f;f=p.pop();)f[Symbol.dispose]&&f[Symbol.dispose]()}}}t(n)});jt("__k",function(t){return Yt(t)});jt("__h",function(t,n,e,r){r<3&&(n.__$f|=2),t(n,e,r)});an.prototype.shouldComponentUpdate=function(t,n){if(this.__R)return!0;var e=this.__$u,r=e&&e.s!==void 0;for(var o in n)return!0;if(this.__f||typeof this.u=="boolean"&&this.u===!0){var i=2&this.__$f;if(!(r||i||4&this.__$f)||1&this.__$f)return!0}else if(!(r||4&this.__$f)||3&this.__$f)return!0;for(var s in t)if(s!=="__source"&&t[s]!==this.props[s])return!0;for(var a in this.props)if(!(a in t))return!0;return!1};function Ca(t,n){return tt(function(){return P(t,n)},[])}var $a=function(t){queueMicrotask(function(){queueMicrotask(t)})};function Na(){qt(function(){for(var t;t=Di.shift();)Ri.call(t)})}function Ui(){Di.push(this)===1&&(C.requestAnimationFrame||$a)(Na)}var ge=new URLSearchParams(location.hash.slice(1)),ye=ge.get("token")??sessionStorage.getItem("token")??"";sessionStorage.setItem("token",ye);ge.delete("token");history.replaceState(null,"",`#${ge}`);var Q=P(Object.fromEntries(ge));addEventListener("hashchange",()=>{let t=new URLSearchParams(location.hash.slice(1));t.has("token")?location.reload():Q.value=Object.fromEntries(t)});function ve(t){return`${new URLSearchParams(Object.entries(t).filter(([,n])=>n!==void 0))}`}var ut=t=>`#${ve(t)}`;var J=P(null),xe=P("");function cn(t){let n=J.peek()?.power_hints??{};return Object.hasOwn(n,t)?n[t]:void 0}function be(){let t="The server of this page does not answer.",n="What it shows is out of date. After `rehome down` and `rehome up`, run `rehome open` again.";if(!J.peek()?.machines)return`${t} ${n} If the recorder was killed, run \`rehome start recorder\`.`;let e=cn(xe.peek()),r=e?` If it ran on the machine of ${xe.peek()}, run \`${e}\`.`:"";return`${t}${r} While the cluster is up, \`rehome open\` starts the server and prints its address.`}var we=(t,n={})=>`api/v1/${t}?${ve({...n,token:ye})}`;async function Oi(t){try{let n=await fetch(t);return n.ok?(await n.body?.cancel(),""):(await n.json()).error}catch{return""}}async function gt(t,n={},e={}){let r={Authorization:`Bearer ${ye}`},o=await fetch(`api/v1/${t}?${ve(n)}`,{...e,headers:r}).catch(()=>{throw new Error(be())}),i=await o.json();if(!o.ok)throw new Error(i.error);return i}async function nt(...t){let n=await gt("commands",{},{method:"POST",body:JSON.stringify(t)});if(n.exit!==0&&n.output===null)throw new Error(n.said.replace(/^rehome: /,""));return n.output}var Bt=t=>t instanceof Error?t.message:`${t}`;function lt(t,n,e=0){let[r,o]=Pt({});return _t(()=>{let i=!0,s=setTimeout(()=>n().then(a=>i&&o({value:a}),a=>i&&o({error:Bt(a)})),e);return()=>{i=!1,clearTimeout(s)}},[t]),r}var Aa=0;function u(t,n,e,r,o,i){n||(n={});var s,a,c=n;if("ref"in c)for(a in c={},n)a=="ref"?s=n[a]:c[a]=n[a];var l={type:t,props:c,key:e,ref:s,__k:null,__:null,__b:0,__e:null,__c:null,constructor:void 0,__v:--Aa,__i:-1,__u:0,__source:o,__self:i};if(typeof t=="function"&&(s=t.defaultProps))for(a in s)c[a]===void 0&&(c[a]=s[a]);return C.vnode&&C.vnode(l),l}var fn=P(null),dr=P(0),En=t=>["rehome",...t.filter(n=>n!=="--no-wait").map(n=>n.includes(" ")?`'${n}'`:n)].join(" ");async function Pa(t){fn.value={text:`Running ${En(t)} \u2026`,tone:"neutral"};try{let{verdict:n,summary:e,run:r}=await nt(...t)??{};fn.value=n?{text:`Verdict: ${n}. ${e}`,tone:n,run:r?.split("/").pop()}:null}catch(n){fn.value={text:Bt(n),tone:"fail"}}dr.value++}async function Ea(t){let n=await navigator.clipboard?.writeText(En(t)).then(()=>!0,()=>!1);fn.value={text:`${n?"Copied":"The command is"}: ${En(t)}`,tone:"neutral"}}var yt=()=>Q.value.run&&Q.value.view!=="runs"?"this is a recorded run":J.value?.cannot_break??"";function et({label:t,words:n,lacks:e,before:r}){let o=yt()||e;return u("span",{class:"action",children:[u("button",{type:"button",disabled:!!o,title:o||En(n),onClick:()=>{r?.(),Pa(n)},children:t}),u("button",{type:"button",title:"Copy as command","aria-label":`Copy as command: ${En(n)}`,onClick:()=>Ea(n),children:"\u2750"})]})}function Li(){let t=fn.value;return u("output",{children:t&&u("p",{class:`notice ${t.tone}`,children:[u("span",{children:[t.text," ",t.run&&u("a",{href:ut({run:t.run}),children:"Open the run"})]}),u("button",{type:"button","aria-label":"Dismiss",onClick:()=>{fn.value=null},children:"\u2715"})]})})}var ct=t=>t.toLocaleString("en"),ft=(t,n)=>`${ct(t)} ${n}${t===1?"":"s"}`;function V(t){let n=Math.max(t,0)/1e6;return n<1?`${Math.floor(n*1e3)} ms`:n<120?`${n.toFixed(n<10?1:0)} s`:n<7200?`${Math.floor(n/60)} min`:`${(n/3600).toFixed(1)} h`}function ht(t,n,e=0){return new Date(Math.round((t.wall_us-t.at_us+n)/1e3)).toISOString().slice(11,e?20+e:19)}var rt=t=>["down","hung","unreachable"].includes(t);function Rt(t){return rt(t)?"fail":t==="impaired"||t==="candidate"?"inconclusive":t==="leader"||t==="active"?"pass":"neutral"}var Dt=t=>`var(--n${t})`;var Ii=46;function Hi({call:t,playback:n,frame:e}){let{value:r,error:o}=lt(t,()=>nt("tcd","--call",t,...n.run?["--run",n.run]:[]));if(!r)return u("p",{class:"soft",children:o??"Reading the events of this call \u2026"});let i=[...new Set(r.story.map(c=>c.process).filter(c=>c&&c!=="guest"))],s=c=>(i.indexOf(c?.process??null)+.5)*Ii,a=c=>Date.parse(c?.at??"")*1e3;return u("table",{class:"ladder",children:[u("thead",{children:u("tr",{children:[u("th",{class:"n",children:"Later by"}),u("th",{children:i.map(c=>u("span",{title:c??"",children:c},c))}),u("th",{})]})}),u("tbody",{children:r.story.map((c,l,h)=>{let p=s(h.findLast((d,_)=>_<l&&s(d)>0)??c),f=a(c)-a(h[l-1]??c);return u("tr",{class:c.kind==="fault"?"worst":"",children:[u("td",{class:"n",children:c.at&&u("button",{type:"button",title:"Wind to this step",onClick:()=>n.pauseAt(a(c)-e.wall_us+e.at_us+1e3),children:["+",V(f)]})}),u("td",{class:"rungs",style:{width:`${i.length*Ii}px`},children:s(c)>0&&u("svg",{"aria-label":c.process??"",children:[u("path",{d:`M${p} 10H${s(c)}`}),u("circle",{cx:s(c),cy:10,r:4})]})}),u("td",{children:c.text})]},l)})})]})}var qi={DigitsDialed:"Dialled",AgentPeripheralNumber:"Agent",CallDisposition:"Disposition",Duration:"Seconds",FailCause:"Cut by"},Yi={ok:"pass",truncated:"inconclusive",split:"inconclusive",unseen:"inconclusive",lost:"fail",duplicate:"fail",unexplained:"fail"};function Ra({of:t,round:n,explain:e}){let{value:r,error:o}=lt(`${n}`,()=>nt("tcd","--tail","1","--check",...t));return r?u("details",{class:"ledger",children:[u("summary",{children:[Object.entries(Yi).map(([i,s])=>u("span",{class:`pill ${r.ledger[i]?s:"neutral"}`,children:[ct(Number(r.ledger[i]))," ",i]},i)),r.ledger.inconclusive&&` Inconclusive: ${r.ledger.inconclusive}`]}),Object.keys(Yi).map(i=>u("p",{children:[u("b",{children:i}),": ",e(i,"class of the ledger")]},i))]}):u("p",{class:"soft",children:o??"Checking every call against its record \u2026"})}var Wi=(t,n,e)=>e(`${n}`,t);function Da({rows:t,explain:n}){return u("table",{class:"rows",children:[u("thead",{children:u("tr",{children:[u("th",{title:n("DateTime","column"),children:"Written"}),Object.entries(qi).map(([e,r])=>u("th",{title:`${e}, ${n(e,"column")}`,children:r},e))]})}),u("tbody",{children:t.toReversed().map(e=>u("tr",{class:e.FailCause?"worst":"","aria-current":`${e.RecoveryKey}`===Q.value.call,children:[u("td",{children:u("a",{href:ut({...Q.value,call:`${e.RecoveryKey}`}),children:`${e.DateTime}`.slice(11,23)})}),Object.keys(qi).map(r=>u("td",{children:[e[r]??"\u2013"," ",u("span",{class:"soft",children:Wi(r,e[r],n)})]},r))]},e.RecoveryKey))})]})}function Fa({playback:t,frame:n,round:e,refresh:r}){let o=t.run?["--run",t.run]:[],i=new Date(n.wall_us/1e3).toISOString(),s=lt("",()=>nt("explain")).value?.words,a=(f,d)=>s?.findLast(_=>_.word===f&&_.kind===d)?.text?.replace("of a record: ",""),{value:c,error:l}=lt(i,()=>nt("tcd","--tail","100","--before",i,...o),200),h=Q.value.call??c?.rows.at(-1)?.RecoveryKey?.toString(),p=c?.rows.find(f=>`${f.RecoveryKey}`===h);return u("div",{class:"halves calls",children:[u("section",{children:[u("h2",{children:["Ledger ",u("small",{children:"every leg of the whole run against its record"})]}),u(Ra,{of:o,round:e,explain:a}),u("h2",{children:["Records ",u("small",{children:["the last 100 until ",i.slice(11,19)]}),!t.run&&u("button",{type:"button",onClick:r,children:"Refresh"})]}),c?.rows.length?u(Da,{rows:c.rows,explain:a}):u("p",{class:"soft",children:l??(c&&"There is no record yet.")})]}),u("section",{children:[u("h2",{children:["One call ",u("small",{children:"click the time of a record for another"})]}),h&&u(Hi,{call:h,playback:t,frame:n}),p&&u("h2",{children:"Its record"}),u("table",{class:"record",children:u("tbody",{children:Object.entries(p??{}).map(([f,d])=>u("tr",{children:[u("td",{children:u("b",{children:f})}),u("td",{children:d??"\u2013"}),u("td",{class:"soft",children:Wi(f,d,a)??a(f,"column")})]},f))})})]})]})}function zi({playback:t,frame:n}){let[e,r]=Pt(0),o=t.playing.value||t.at.value===null&&!t.run;return tt(()=>u(Fa,{playback:t,frame:n,round:e,refresh:()=>r(e+1)}),[e,o||n.at_us])}var Ft=t=>t<65?-1:(t&31)-1,Rn=t=>t===33||t>=65&&t<97;function ji({site:t,frame:n}){let e={idle:0,talking:0,guests:new Map,groups:new Map},r=0;for(let o of t.phones){let i=e.groups.get(o.group)??[];e.groups.set(o.group,i);for(let s=r+o.count;r<s;r++){let a=n.phones.charCodeAt(r),c=Ft(a);c<0?e[Rn(a)?"talking":"idle"]++:i[c]=(i[c]??0)+1,c>=0&&c!==o.home&&e.guests.set(c,(e.guests.get(c)??0)+1)}}return e}var Bi=900,mr=4,Ua=6,_r=class{constructor(n,e){this.canvas=n;this.homes=e.phones.flatMap(r=>Array(r.count).fill(r.home)),this.moved=new Float64Array(this.homes.length).fill(-1/0),this.painted=new Uint16Array(this.homes.length)}phones="";homes;moved;painted;tiles=new Map;image=null;size=1;columns=1;animation=0;fit=()=>{let n=Math.max(this.homes.length,1),e=Math.max(1,Math.floor(this.canvas.clientWidth*devicePixelRatio)),r=Math.floor(this.canvas.clientHeight*devicePixelRatio);for(this.size=Math.min(e,Math.floor(44*devicePixelRatio));this.size>1&&Math.floor(e/this.size)*Math.floor(r/this.size)<n;)this.size--;this.columns=Math.floor(e/this.size),this.canvas.width=e,this.canvas.height=Math.max(r,Math.ceil(n/this.columns)*this.size),this.image=new ImageData(e,this.canvas.height),this.tiles.clear(),this.painted.fill(0),this.paint()};show(n){let e=performance.now(),r=matchMedia("(prefers-reduced-motion: reduce)").matches;for(let o=0;o<this.phones.length&&!r;o++)Ft(n.charCodeAt(o))!==Ft(this.phones.charCodeAt(o))&&(this.moved[o]=e);this.phones=n,this.paint()}indexAt(n,e){let[r,o]=[n,e].map(i=>Math.floor(i*devicePixelRatio/this.size));return r<this.columns?o*this.columns+r:1/0}tile(n,e,r){let{size:o}=this,i=new OffscreenCanvas(o,o).getContext("2d",{willReadFrequently:!0}),s=h=>getComputedStyle(this.canvas).getPropertyValue(`--${h}`),a=Ft(n),c=o-(o>3?Math.ceil(o/9):0),l=o>=Ua;return i.fillStyle=i.strokeStyle=s(a<0?"fail":`n${a}`),i.lineWidth=c/4,a<0&&l&&!Rn(n)?i.stroke(new Path2D(`M1 1L${c-1} ${c-1}M1 ${c-1}L${c-1} 1`)):a<0&&l?i.fill(new Path2D(`M0 ${c}H${c}L${c/2} 0Z`)):i.roundRect(0,0,c,c,l?c/(e?2:7):0),i.fill(),i.fillStyle=s("flare"),i.globalAlpha=.8*r/mr,i.fill(),i.globalAlpha=l?1:.4,i.fillStyle=s("card"),i.beginPath(),Rn(n)&&a>=0&&i.arc(c/2,c/2,l?c/5:c,0,7),i.fill(),new Uint32Array(i.getImageData(0,0,o,o).data.buffer)}paint=()=>{let{image:n,size:e,columns:r}=this;if(!n)return;let o=new Uint32Array(n.data.buffer),i=performance.now(),s=!1;for(let a=0;a<this.phones.length;a++){let c=this.phones.charCodeAt(a),l=Ft(c)!==this.homes[a],h=Ft(c)<0?0:Math.max(0,Math.ceil(mr*(1-(i-(this.moved[a]??0))/Bi))),p=c|+l<<7|h<<8;if(s||=h>0,this.painted[a]===p)continue;this.painted[a]=p;let f=this.tiles.get(p)??this.tile(c,l,h);this.tiles.set(p,f);let d=(Math.floor(a/r)*n.width+a%r)*e;for(let _=0;_<e;_++)o.set(f.subarray(_*e,(_+1)*e),d+_*n.width)}this.canvas.getContext("2d")?.putImageData(n,0,0),clearTimeout(this.animation),s&&(this.animation=setTimeout(this.paint,Bi/mr/2))}};function Oa({site:t,frame:n},e){let r=n.phones.charCodeAt(e),o=e;for(let i of t.phones){if(o<i.count)return`Phone ${i.first+o}: ${t.processes[Ft(r)]?.name??"no server"}${Rn(r)?", in a call":""}`;o-=i.count}return""}function ke(t){let{site:n,frame:e}=t,r=ce(null),o=ce();le(()=>{let s=r.current;o.current=new _r(s,n);let{fit:a}=o.current,c=new ResizeObserver(a),l=matchMedia("(prefers-color-scheme: dark)");return c.observe(s),l.addEventListener("change",a),()=>{c.disconnect(),l.removeEventListener("change",a)}},[n]),le(()=>o.current?.show(e.phones),[n,e.phones]);let i=e.processes.reduce((s,a)=>s-(a.serves?a.phones:0),e.phones.length);return u("div",{class:"carpet",children:[u("p",{class:"shares",children:[e.processes.map((s,a)=>s.serves&&s.phones>0&&u("span",{children:[u("i",{style:{background:Dt(a)}}),u("b",{children:ct(s.phones)})," on ",s.name]},s.name)),i>0&&u("span",{children:[u("i",{class:"lost"}),u("b",{children:ct(i)})," without a server"]})]}),u("div",{children:u("canvas",{ref:r,role:"img","aria-label":`${ft(e.phones.length,"phone")}, one cell each`,onPointerMove:s=>{s.currentTarget.title=Oa(t,o.current?.indexAt(s.offsetX,s.offsetY)??1/0)}})}),u("p",{class:"key",children:[u("span",{children:"\u25A0 at home"}),u("span",{children:"\u25CF on a backup"}),u("span",{children:"\u25A3 in a call"}),u("span",{children:"\u2715 no server"}),u("span",{children:"\u25B2 no server, call goes on"})]})]})}var Xi=15e5;function Vi(t,n,e,r){let o=(a,c)=>c.some(l=>a.includes(l)),[i,s]=t.sides;return t.kind==="unplug"?o(i,e)||o(i,r):!t.detail.startsWith("partition")||t.detail.includes("private")!==(n.kind==="private")?!1:o(i,e)&&o(s,r)||!t.detail.includes("one-way")&&o(s,e)&&o(i,r)}function La({wire:t,frame:n,census:e}){let r=n.processes.findIndex(d=>d.name===t.to),o=n.processes[r],i=n.processes.find(d=>t.from.includes(d.name)),s=n.faults.some(d=>Vi(d,t,t.from,[t.to])),a=n.faults.some(d=>Vi(d,t,[t.to],t.from));if(!o||t.kind==="far"&&!s&&!a)return null;if(s||a)return u("g",{class:`cut ${s&&a?"":"one-way"}`,children:[u("title",{children:s&&a?"cut":`cut one way: ${s?t.to:t.box} hears nothing`}),u("path",{d:t.path,pathLength:100,"stroke-dasharray":`${s?0:50} ${s&&a?100:50} ${a?0:50} 100`}),u("path",{class:"trace",d:t.path}),u("path",{class:"cross",d:"M-4-4l8 8m0-8l-8 8",style:{offsetPath:`path("${t.path}")`}})]});let c=rt(o.standing)||rt(i?.standing??""),l=t.kind==="home"||t.kind==="backup",h=t.kind==="cti"?o:t.kind==="controller"?i:void 0,p=!c&&(l?e.groups.get(t.box)?.[r]!==void 0:h?.standing==="active"),f=l&&n.at_us-(o.registered_us[t.box]??-1/0)<Xi;return u("g",{class:`link ${t.kind} ${p?"used":c?"dead":""}`,style:{color:l?Dt(r):void 0},children:[u("path",{d:t.path}),p&&(f||n.at_us-Math.min(o.call_us,(h??o).call_us)<Xi)&&u("path",{class:f?"registrations":"calls",d:t.path,"stroke-dashoffset":-(n.at_us/25e3%16)})]})}var Ia={"Unified CM":"Call servers",PG:"Peripheral Gateway"};function Ha({box:t,frame:n,chosen:e,choose:r}){let o=n.processes.findIndex(a=>a.name===t.name),i=n.processes[o];if(!i)return null;let s=i.standing==="impaired"?i.why:i.standing==="leader"?`leader, term ${i.raft?.term}`:i.standing;return u("g",{class:`server ${Rt(i.standing)}`,role:"button",tabindex:0,"aria-pressed":e===i.name,"aria-label":`${i.name}: ${s}`,onClick:()=>r(i.name),onKeyDown:a=>a.key==="Enter"&&r(i.name),children:[u("rect",{x:t.x,y:-t.height/2,width:t.width,height:t.height,rx:9}),i.raft&&u("path",{d:`M${t.x+10} ${-t.height/2}h${t.width-20}`,stroke:Dt(o)}),u("text",{class:"name",x:t.x+t.width/2,y:-9,children:i.name}),u("text",{class:"state",x:t.x+t.width/2,y:8,children:[rt(i.standing)&&"\u2715 ",s]}),u("text",{x:t.x+t.width/2,y:23,children:i.serves&&i.phones>0?ft(i.phones,"phone"):t.note})]})}function qa({box:t}){return u("g",{class:"group",children:[u("rect",{x:t.x,y:-24,width:t.width,height:48,rx:24}),u("text",{class:"state",x:t.x+t.width/2,y:-2,children:t.note}),u("text",{x:t.x+t.width/2,y:13,children:["\u201C",t.name,"\u201D"]})]})}function Zi(t){let{width:n,height:e,boxes:r,wires:o}=t.site.wiring;return u("svg",{class:"diagram",viewBox:`0 0 ${n} ${e}`,style:{minHeight:`${e*.55}px`},"aria-label":"The cluster",children:[o.map(i=>u(La,{...t,wire:i},i.path)),r.map(i=>u("g",{transform:`translate(0 ${i.y})`,children:[i.head&&u("text",{x:i.x+i.width/2,y:18-i.y,children:Ia[i.head]??i.head}),i.group?u(qa,{box:i}):u(Ha,{...t,box:i})]},`${i.x} ${i.y}`))]})}var z=1e6,Ya=40,Ki=500,gr=class{constructor(n){this.run=n;this.tick()}site=P(null);timeline=P({moments:[],faults:[]});trouble=P("");refusal=P("");head=P(null);at=P(null);playing=P(!1);speed=P(1);span=P(0);left=P(0);wound=P(null);frame=Et(()=>this.at.value!==null&&this.wound.value||this.head.value);window=Et(()=>{let{begin_us:n=0,end_us:e=0}=this.head.value??{},r=this.span.value;if(r===0)return[n,Math.max(e,n+z)];let o=this.at.value===null?Math.max(n,e-r):this.left.value;return[o,o+r]});fault=Et(()=>this.timeline.value.faults.find(n=>n.from_us>=(this.site.value?.rehearsed_us??0)));asked=new Map;timer=setInterval(()=>this.tick(),Ya);stream=null;ticked=performance.now();painting=0;heard=performance.now();close(){clearInterval(this.timer),this.stream?.close()}get now(){return this.at.peek()??this.head.peek()?.at_us??0}seek(n){let e=this.head.peek();if(!e)return;let r=Math.round(Math.min(Math.max(n,e.begin_us),e.read_us)),[o,i]=this.window.peek();qt(()=>{this.at.peek()===null&&(this.wound.value=e),this.left.value=r<o||r>i?r-this.span.peek()/10:o,this.at.value=r}),this.wind()}pauseAt=n=>{this.playing.value=!1,this.seek(n)};toggle(){let n=this.at.peek()===null;this.playing.value=n?this.run!==void 0:!this.playing.peek(),this.seek(n&&this.run?0:this.now)}follow(){qt(()=>{this.at.value=null,this.playing.value=!1,this.speed.value=1,this.span.peek()<60*z&&(this.span.value=0)})}zoom(n){qt(()=>{this.span.value=n,this.left.value=this.now-n/10})}replay(n){let e=["crash","stop","service_crash","service_stop"].includes(n.kind),r=this.site.peek()?.profile==="lab",[o,i]=r?e?[1,.05]:[10,1]:e?[60,1]:[300,10];this.seek(n.from_us-i*z),this.zoom(o*z),this.speed.value=i,this.playing.value=!0}async keep(n,e,r,o,i){let s=this.asked.get(n);if(!(s&&(s.key===e||performance.now()<s.notBefore))){this.asked.set(n,{key:e,notBefore:1/0});try{i.value=await o(),this.trouble.value="",this.asked.set(n,{key:e,notBefore:performance.now()+r})}catch(a){this.trouble.value=Bt(a),this.asked.set(n,{key:Symbol(),notBefore:performance.now()+Ki})}}}wind(){let n=this.at.peek();n!==null&&this.keep("wound",n,0,()=>gt("frame",{run:this.run,at_us:n}),this.wound)}listen(n){let e=n-this.heard>4*Ki;if((document.hidden||e)&&(this.stream?.close(),this.stream=null,this.heard=n),document.hidden||this.stream)return;e&&!this.refusal.peek()&&(this.trouble.value=be());let r=new EventSource(we("frames"));this.stream=r,this.stream.onerror=async()=>{let o=r.readyState===EventSource.CLOSED,i=o?await Oi(r.url):"";o&&!i||(this.refusal.value=i,o||(this.trouble.value=be()))},this.stream.onmessage=o=>{let i=JSON.parse(o.data);if(i.begin_us!==(this.head.peek()??i).begin_us)return location.reload();this.heard=performance.now(),this.trouble.value="",this.refusal.value="",cancelAnimationFrame(this.painting),this.painting=requestAnimationFrame(()=>{this.head.value=i})}}tick(){let n=performance.now(),{run:e}=this,r=this.head.peek();if(this.keep("site",0,0,()=>gt("site",{run:e}),this.site),e||this.listen(n),(!r||e&&r.read_us<r.end_us)&&this.keep("head",n,100,()=>gt("frame",{run:e}),this.head),r&&this.playing.peek()){let c=this.now+(n-this.ticked)*1e3*this.speed.peek();c<r.end_us?this.seek(c):this.follow()}if(this.ticked=n,this.wind(),!r)return;let[o,i]=this.window.peek(),s=this.at.peek()!==null&&this.span.peek()>0,a={run:e,from_us:Math.max(0,Math.round(o)),until_us:s?Math.round(i):void 0};this.keep("course",`${r.course} ${this.span.peek()} ${a.until_us}`,150,()=>gt("course",a),this.timeline)}};function Me(t,n=!0){let e=tt(()=>n?new gr(t):null,[t,n]);return _t(()=>()=>e?.close(),[e]),e}var Wa={plain:"\xB7",fault:"\u2715",bad:"\u25BC",good:"\u2713"};function hn({items:t,frame:n,seek:e}){return u("div",{class:"news",children:u("ol",{children:t.map((r,o)=>{let i=t.findLast((a,c)=>c<o&&a.tone==="fault"),s=i&&r.tone!=="fault"?r.at_us-i.at_us:1/0;return u("li",{class:r.tone,children:u("button",{type:"button",onClick:()=>e(r.last_us),children:[u("time",{children:s<120*z?`+${V(s)}`:ht(n,r.at_us)}),u("i",{children:Wa[r.tone]}),u("span",{children:[r.text,r.last_us-r.at_us>z&&u("small",{children:[" within ",V(r.last_us-r.at_us)]})]})]})},o)})})})}function za(t){return t.kind==="controller"?"A side of the central controller. It picks an agent for each caller, and keeps the call records.":t.kind==="pg"?`A side of a Peripheral Gateway. While active, it links the controller to agents' phones, through the CTI Manager of ${t.wired_to}.`:t.publisher?"The publisher of Unified CM. It alone takes changes of the configuration.":"A subscriber of Unified CM. Phones register with it, and it sets up their calls."}function ja(t,n){let e=n?.processes.find(i=>i.name===t.name);if(!n||!e||rt(e.standing)||e.standing==="absent")return!1;let r=t.kind==="node"&&["no CallManager","no CTI Manager"].includes(e.why),o=n.faults.some(i=>["remove","replace"].includes(i.kind)&&i.sides[0].includes(e.name));return!r&&!o&&`${e.name} is running`}function Ba({name:t}){let{value:n,error:e}=lt("",()=>nt("impact","--last")),r=n?.losses.find(o=>o.loss===t)?.summary;return e?u("p",{class:"soft",children:["Run ",u("code",{children:"rehome impact"})," to see here what its loss would do."]}):u("p",{children:[r," ",r&&u("small",{class:"soft",children:["(computed for a ",n.how==="power"?"power cut":"crash",", with ",n.profile," timers",n.other_build&&", by another build of rehome",")"]})]})}function Xa({name:t,site:n}){let e=cn(t);if(!e)return null;let r=n.processes.filter(o=>o.name!==t&&cn(o.name)===e).map(o=>o.name);return u("p",{class:"soft",children:[r.length>0&&`Its machine also runs ${r.join(", ")}. `,"When the machine is off, ",u("code",{children:e})," switches it on."]})}function Va({member:t,others:n,before:e}){let[r,o]=Pt("rest"),i=n.find(a=>a.kind===t.kind&&a.pair===t.pair&&a.kind!=="node"),s=(a,...c)=>["partition",`${t.name} / ${a}`,...c,"--no-wait"];return J.value?.cuts?u("div",{class:"actions",children:[u("select",{"aria-label":"The other side of the cut",value:r,onChange:a=>o(a.currentTarget.value),children:[u("option",{value:"rest",children:"from all"}),n.map(a=>u("option",{value:a.name,children:["from ",a.name]},a.name))]}),u(et,{label:"Cut",words:s(r),before:e}),u(et,{label:"Cut one way",words:s(r,"--one-way"),before:e}),i&&u(et,{label:"Cut private",words:s(i.name,"--net","private"),before:e})]}):u("p",{class:"soft",children:["Cuts need ",u("code",{children:"rehome up --backend netns"}),"."]})}function Gi({site:t,frame:n,name:e,playback:r,close:o}){let i=t.processes.find(h=>h.name===e),s=n.processes.find(h=>h.name===e);if(!i||!s)return null;let a=r.head.value?.processes.find(h=>h.name===e)?.standing==="down"&&`${e} is down`,c=()=>{r.follow(),o()},l=(h,...p)=>u(et,{label:h,words:["kill",e,...p,"--no-wait"],lacks:a,before:c});return u("section",{class:"panel",children:[u("h2",{children:[e," ",u("span",{class:`pill ${Rt(s.standing)}`,children:s.standing}),u("button",{type:"button","aria-label":"Close",onClick:o,children:"\u2715"})]}),u("p",{class:"soft",children:["since ",ht(n,s.since_us),s.why&&`: ${s.why}`]}),u("div",{class:"actions",children:[l("Kill","--how","crash"),l("Hang","--how","hang"),l("Stop","--how","stop"),J.value?.power&&u(et,{label:"Power off",words:["kill",e,"--how","power","--no-wait"],lacks:a,before:()=>{xe.value=e,c()}}),u(et,{label:"Start",words:["start",e,"--no-wait"],lacks:ja(i,r.head.value),before:c}),i.callmanager&&l("Kill CallManager","--service","callmanager"),i.ctimanager&&l("Kill CTI Manager","--service","ctimanager")]}),yt()?u("p",{class:"soft",children:["Nothing can be broken here: ",yt(),"."]}):u(Va,{member:i,others:t.processes.filter(h=>h!==i&&h.kind!=="recorder"),before:c},e),u("p",{children:za(i)}),!r.run&&u(Xa,{name:e,site:t}),!r.run&&u(Ba,{name:e})]})}var Xt=P("");function Za(t,n,e){let r=t.faults.at(-1),o=t.processes.find(s=>rt(s.standing)||s.standing==="impaired"),i=t.faults.length>1?`, after ${ft(t.faults.length-1,"other fault")}`:"";return r?["fail",r.text,`${V(t.at_us-r.from_us)} ${e?"ago":"before this moment"}${i}`]:o?["inconclusive",o.why?`${o.name}: ${o.why}`:`${o.name} is ${o.standing}`]:n.idle+n.talking>0?["inconclusive","Phones are looking for a server"]:["pass","All servers are up"]}function Ka({site:t},n){let e=[...n.guests].map(([r,o])=>`${t.processes[r]?.name} has taken over ${ft(o,"phone")}.`);return n.idle>0&&e.push(`${ft(n.idle,"phone")} cannot call.`),n.talking>0&&e.push(`${ft(n.talking,"phone")} can only finish the current call.`),e.join(" ")||"Every phone is with its home server."}function Qi({title:t,holder:n,frame:e,without:r}){return u("div",{class:`card ${n?"":"fail"}`,children:[u("span",{children:t}),u("b",{children:[n?.name??"none"," ",n&&u("small",{children:["for ",V(e.at_us-n.since_us)]})]}),u("span",{children:n?.why??r})]})}function Ga({playback:t}){let n=t.head.value?.faults.filter(r=>r.kind==="power").flatMap(r=>r.sides[0])??[],e=new Set(n.flatMap(r=>cn(r)??[]));return t.run||e.size===0?null:u("p",{children:["To restore the power, run ",u("code",{children:[...e].join("; ")})]})}function Qa({site:t,frame:n,playback:e,all:r}){let[o,i,s]=Za(n,r,e.at.value===null&&!e.run),a=[...new Set(t.processes.filter(h=>h.kind==="pg").map(h=>h.pair))],c=h=>n.processes.filter(h).sort((p,f)=>f.since_us-p.since_us)[0],l=c(h=>h.raft?.state==="leader"&&!rt(h.standing));return u("div",{class:"summary",children:[u("div",{class:`headline ${o}`,children:[u("div",{children:[u("h1",{children:[i," ",u("small",{children:s})]}),u("p",{children:Ka({site:t,frame:n},r)}),u(Ga,{playback:e})]}),!!e.head.value?.faults.length&&!yt()&&u(et,{label:"Heal",words:["heal","--no-wait"],before:()=>e.follow()})]}),a.map(h=>u(Qi,{title:`Active PG side${a.length>1?`, ${h}`:""}`,frame:n,without:"no caller reaches an agent",holder:c((p,f)=>p.standing==="active"&&t.processes[f]?.pair===h)},h)),u(Qi,{title:"Raft leader",frame:n,holder:l,without:"no phone can register"}),t.agents>0&&u("div",{class:"card narrow",children:[u("span",{children:"Agents"}),u("b",{children:ct(n.agents)}),u("span",{children:["of ",ct(t.agents)," logged in"]})]})]})}function Ji({playback:t,...n}){let e=ji(n),r=o=>{Xt.value=Xt.value===o?"":o};return u("div",{class:"cluster",children:[u(Qa,{...n,playback:t,all:e}),u("section",{children:[u("h2",{children:["Servers ",u("small",{children:["click one ",yt()?"to learn more":"to break it"]})]}),u(Zi,{...n,census:e,chosen:Xt.value,choose:r}),u("p",{class:"key",children:[u("span",{children:"\u2022 \u2022 calls"}),u("span",{children:"\u25AC \u25AC registrations"}),u("span",{children:"- - backup"}),u("span",{children:"\u2715 cut"})]})]}),u("section",{children:[u("h2",{children:["Phones ",u("small",{children:"one cell each"})]}),u(ke,{...n})]}),Xt.value?u(Gi,{...n,name:Xt.value,playback:t,close:()=>r("")}):u("section",{children:[u("h2",{children:"What happened"}),u(hn,{items:n.frame.news,frame:n.frame,seek:t.pauseAt})]})]})}function Dn(t,n){return t==null||n==null?NaN:t<n?-1:t>n?1:t>=n?0:NaN}function Ja(t,n){return t==null||n==null?NaN:n<t?-1:n>t?1:n>=t?0:NaN}function Ce(t){let n,e,r;t.length!==2?(n=Dn,e=(a,c)=>Dn(t(a),c),r=(a,c)=>t(a)-c):(n=t===Dn||t===Ja?t:tu,e=t,r=t);function o(a,c,l=0,h=a.length){if(l<h){if(n(c,c)!==0)return h;do{let p=l+h>>>1;e(a[p],c)<0?l=p+1:h=p}while(l<h)}return l}function i(a,c,l=0,h=a.length){if(l<h){if(n(c,c)!==0)return h;do{let p=l+h>>>1;e(a[p],c)<=0?l=p+1:h=p}while(l<h)}return l}function s(a,c,l=0,h=a.length){let p=o(a,c,l,h-1);return p>l&&r(a[p-1],c)>-r(a[p],c)?p-1:p}return{left:o,center:s,right:i}}function tu(){return 0}function nu(t){return t===null?NaN:+t}var to=Ce(Dn),no=to.right,dh=to.left,mh=Ce(nu).center;var _h=eo(ro),gh=eo(eu);function eo(t){return function(n,e,r=e){if(!((e=+e)>=0))throw new RangeError("invalid rx");if(!((r=+r)>=0))throw new RangeError("invalid ry");let{data:o,width:i,height:s}=n;if(!((i=Math.floor(i))>=0))throw new RangeError("invalid width");if(!((s=Math.floor(s!==void 0?s:o.length/i))>=0))throw new RangeError("invalid height");if(!i||!s||!e&&!r)return n;let a=e&&t(e),c=r&&t(r),l=o.slice();return a&&c?(pn(a,l,o,i,s),pn(a,o,l,i,s),pn(a,l,o,i,s),dn(c,o,l,i,s),dn(c,l,o,i,s),dn(c,o,l,i,s)):a?(pn(a,o,l,i,s),pn(a,l,o,i,s),pn(a,o,l,i,s)):c&&(dn(c,o,l,i,s),dn(c,l,o,i,s),dn(c,o,l,i,s)),n}}function pn(t,n,e,r,o){for(let i=0,s=r*o;i<s;)t(n,e,i,i+=r,1)}function dn(t,n,e,r,o){for(let i=0,s=r*o;i<r;++i)t(n,e,i,i+s,r)}function eu(t){let n=ro(t);return(e,r,o,i,s)=>{o<<=2,i<<=2,s<<=2,n(e,r,o+0,i+0,s),n(e,r,o+1,i+1,s),n(e,r,o+2,i+2,s),n(e,r,o+3,i+3,s)}}function ro(t){let n=Math.floor(t);if(n===t)return ru(t);let e=t-n,r=2*t+1;return(o,i,s,a,c)=>{if(!((a-=c)>=s))return;let l=n*i[s],h=c*n,p=h+c;for(let f=s,d=s+h;f<d;f+=c)l+=i[Math.min(a,f)];for(let f=s,d=a;f<=d;f+=c)l+=i[Math.min(a,f+h)],o[f]=(l+e*(i[Math.max(s,f-p)]+i[Math.min(a,f+p)]))/r,l-=i[Math.max(s,f-h)]}}function ru(t){let n=2*t+1;return(e,r,o,i,s)=>{if(!((i-=s)>=o))return;let a=t*r[o],c=s*t;for(let l=o,h=o+c;l<h;l+=s)a+=r[Math.min(i,l)];for(let l=o,h=i;l<=h;l+=s)a+=r[Math.min(i,l+c)],e[l]=a/n,a-=r[Math.max(o,l-c)]}}var iu=Array.prototype,yh=iu.slice;var ou=Math.sqrt(50),su=Math.sqrt(10),au=Math.sqrt(2);function Te(t,n,e){let r=(n-t)/Math.max(0,e),o=Math.floor(Math.log10(r)),i=r/Math.pow(10,o),s=i>=ou?10:i>=su?5:i>=au?2:1,a,c,l;return o<0?(l=Math.pow(10,-o)/s,a=Math.round(t*l),c=Math.round(n*l),a/l<t&&++a,c/l>n&&--c,l=-l):(l=Math.pow(10,o)*s,a=Math.round(t/l),c=Math.round(n/l),a*l<t&&++a,c*l>n&&--c),c<a&&.5<=e&&e<2?Te(t,n,e*2):[a,c,l]}function io(t,n,e){if(n=+n,t=+t,e=+e,!(e>0))return[];if(t===n)return[t];let r=n<t,[o,i,s]=r?Te(n,t,e):Te(t,n,e);if(!(i>=o))return[];let a=i-o+1,c=new Array(a);if(r)if(s<0)for(let l=0;l<a;++l)c[l]=(i-l)/-s;else for(let l=0;l<a;++l)c[l]=(i-l)*s;else if(s<0)for(let l=0;l<a;++l)c[l]=(o+l)/-s;else for(let l=0;l<a;++l)c[l]=(o+l)*s;return c}function Se(t,n,e){return n=+n,t=+t,e=+e,Te(t,n,e)[2]}function Fn(t,n,e){n=+n,t=+t,e=+e;let r=n<t,o=r?Se(n,t,e):Se(t,n,e);return(r?-1:1)*(o<0?1/-o:o)}var vh=uu(Math.random);function uu(t){return function(e,r=0,o=e.length){let i=o-(r=+r);for(;i;){let s=t()*i--|0,a=e[i+r];e[i+r]=e[s+r],e[s+r]=a}return e}}function yn(t,n,e){t.prototype=n.prototype=e,e.constructor=t}function Ln(t,n){var e=Object.create(t.prototype);for(var r in n)e[r]=n[r];return e}function Ut(){}var Gt=.7,gn=1/Gt,mn="\\s*([+-]?\\d+)\\s*",Un="\\s*([+-]?(?:\\d*\\.)?\\d+(?:[eE][+-]?\\d+)?)\\s*",vt="\\s*([+-]?(?:\\d*\\.)?\\d+(?:[eE][+-]?\\d+)?)%\\s*",lu=/^#([0-9a-f]{3,8})$/,cu=new RegExp(`^rgb\\(${mn},${mn},${mn}\\)$`),fu=new RegExp(`^rgb\\(${vt},${vt},${vt}\\)$`),hu=new RegExp(`^rgba\\(${mn},${mn},${mn},${Un}\\)$`),pu=new RegExp(`^rgba\\(${vt},${vt},${vt},${Un}\\)$`),du=new RegExp(`^hsl\\(${Un},${vt},${vt}\\)$`),mu=new RegExp(`^hsla\\(${Un},${vt},${vt},${Un}\\)$`),oo={aliceblue:15792383,antiquewhite:16444375,aqua:65535,aquamarine:8388564,azure:15794175,beige:16119260,bisque:16770244,black:0,blanchedalmond:16772045,blue:255,blueviolet:9055202,brown:10824234,burlywood:14596231,cadetblue:6266528,chartreuse:8388352,chocolate:13789470,coral:16744272,cornflowerblue:6591981,cornsilk:16775388,crimson:14423100,cyan:65535,darkblue:139,darkcyan:35723,darkgoldenrod:12092939,darkgray:11119017,darkgreen:25600,darkgrey:11119017,darkkhaki:12433259,darkmagenta:9109643,darkolivegreen:5597999,darkorange:16747520,darkorchid:10040012,darkred:9109504,darksalmon:15308410,darkseagreen:9419919,darkslateblue:4734347,darkslategray:3100495,darkslategrey:3100495,darkturquoise:52945,darkviolet:9699539,deeppink:16716947,deepskyblue:49151,dimgray:6908265,dimgrey:6908265,dodgerblue:2003199,firebrick:11674146,floralwhite:16775920,forestgreen:2263842,fuchsia:16711935,gainsboro:14474460,ghostwhite:16316671,gold:16766720,goldenrod:14329120,gray:8421504,green:32768,greenyellow:11403055,grey:8421504,honeydew:15794160,hotpink:16738740,indianred:13458524,indigo:4915330,ivory:16777200,khaki:15787660,lavender:15132410,lavenderblush:16773365,lawngreen:8190976,lemonchiffon:16775885,lightblue:11393254,lightcoral:15761536,lightcyan:14745599,lightgoldenrodyellow:16448210,lightgray:13882323,lightgreen:9498256,lightgrey:13882323,lightpink:16758465,lightsalmon:16752762,lightseagreen:2142890,lightskyblue:8900346,lightslategray:7833753,lightslategrey:7833753,lightsteelblue:11584734,lightyellow:16777184,lime:65280,limegreen:3329330,linen:16445670,magenta:16711935,maroon:8388608,mediumaquamarine:6737322,mediumblue:205,mediumorchid:12211667,mediumpurple:9662683,mediumseagreen:3978097,mediumslateblue:8087790,mediumspringgreen:64154,mediumturquoise:4772300,mediumvioletred:13047173,midnightblue:1644912,mintcream:16121850,mistyrose:16770273,moccasin:16770229,navajowhite:16768685,navy:128,oldlace:16643558,olive:8421376,olivedrab:7048739,orange:16753920,orangered:16729344,orchid:14315734,palegoldenrod:15657130,palegreen:10025880,paleturquoise:11529966,palevioletred:14381203,papayawhip:16773077,peachpuff:16767673,peru:13468991,pink:16761035,plum:14524637,powderblue:11591910,purple:8388736,rebeccapurple:6697881,red:16711680,rosybrown:12357519,royalblue:4286945,saddlebrown:9127187,salmon:16416882,sandybrown:16032864,seagreen:3050327,seashell:16774638,sienna:10506797,silver:12632256,skyblue:8900331,slateblue:6970061,slategray:7372944,slategrey:7372944,snow:16775930,springgreen:65407,steelblue:4620980,tan:13808780,teal:32896,thistle:14204888,tomato:16737095,turquoise:4251856,violet:15631086,wheat:16113331,white:16777215,whitesmoke:16119285,yellow:16776960,yellowgreen:10145074};yn(Ut,vn,{copy(t){return Object.assign(new this.constructor,this,t)},displayable(){return this.rgb().displayable()},hex:so,formatHex:so,formatHex8:_u,formatHsl:gu,formatRgb:ao,toString:ao});function so(){return this.rgb().formatHex()}function _u(){return this.rgb().formatHex8()}function gu(){return go(this).formatHsl()}function ao(){return this.rgb().formatRgb()}function vn(t){var n,e;return t=(t+"").trim().toLowerCase(),(n=lu.exec(t))?(e=n[1].length,n=parseInt(n[1],16),e===6?uo(n):e===3?new I(n>>8&15|n>>4&240,n>>4&15|n&240,(n&15)<<4|n&15,1):e===8?$e(n>>24&255,n>>16&255,n>>8&255,(n&255)/255):e===4?$e(n>>12&15|n>>8&240,n>>8&15|n>>4&240,n>>4&15|n&240,((n&15)<<4|n&15)/255):null):(n=cu.exec(t))?new I(n[1],n[2],n[3],1):(n=fu.exec(t))?new I(n[1]*255/100,n[2]*255/100,n[3]*255/100,1):(n=hu.exec(t))?$e(n[1],n[2],n[3],n[4]):(n=pu.exec(t))?$e(n[1]*255/100,n[2]*255/100,n[3]*255/100,n[4]):(n=du.exec(t))?fo(n[1],n[2]/100,n[3]/100,1):(n=mu.exec(t))?fo(n[1],n[2]/100,n[3]/100,n[4]):oo.hasOwnProperty(t)?uo(oo[t]):t==="transparent"?new I(NaN,NaN,NaN,0):null}function uo(t){return new I(t>>16&255,t>>8&255,t&255,1)}function $e(t,n,e,r){return r<=0&&(t=n=e=NaN),new I(t,n,e,r)}function kr(t){return t instanceof Ut||(t=vn(t)),t?(t=t.rgb(),new I(t.r,t.g,t.b,t.opacity)):new I}function In(t,n,e,r){return arguments.length===1?kr(t):new I(t,n,e,r??1)}function I(t,n,e,r){this.r=+t,this.g=+n,this.b=+e,this.opacity=+r}yn(I,In,Ln(Ut,{brighter(t){return t=t==null?gn:Math.pow(gn,t),new I(this.r*t,this.g*t,this.b*t,this.opacity)},darker(t){return t=t==null?Gt:Math.pow(Gt,t),new I(this.r*t,this.g*t,this.b*t,this.opacity)},rgb(){return this},clamp(){return new I(Zt(this.r),Zt(this.g),Zt(this.b),Ae(this.opacity))},displayable(){return-.5<=this.r&&this.r<255.5&&-.5<=this.g&&this.g<255.5&&-.5<=this.b&&this.b<255.5&&0<=this.opacity&&this.opacity<=1},hex:lo,formatHex:lo,formatHex8:yu,formatRgb:co,toString:co}));function lo(){return`#${Vt(this.r)}${Vt(this.g)}${Vt(this.b)}`}function yu(){return`#${Vt(this.r)}${Vt(this.g)}${Vt(this.b)}${Vt((isNaN(this.opacity)?1:this.opacity)*255)}`}function co(){let t=Ae(this.opacity);return`${t===1?"rgb(":"rgba("}${Zt(this.r)}, ${Zt(this.g)}, ${Zt(this.b)}${t===1?")":`, ${t})`}`}function Ae(t){return isNaN(t)?1:Math.max(0,Math.min(1,t))}function Zt(t){return Math.max(0,Math.min(255,Math.round(t)||0))}function Vt(t){return t=Zt(t),(t<16?"0":"")+t.toString(16)}function fo(t,n,e,r){return r<=0?t=n=e=NaN:e<=0||e>=1?t=n=NaN:n<=0&&(t=NaN),new pt(t,n,e,r)}function go(t){if(t instanceof pt)return new pt(t.h,t.s,t.l,t.opacity);if(t instanceof Ut||(t=vn(t)),!t)return new pt;if(t instanceof pt)return t;t=t.rgb();var n=t.r/255,e=t.g/255,r=t.b/255,o=Math.min(n,e,r),i=Math.max(n,e,r),s=NaN,a=i-o,c=(i+o)/2;return a?(n===i?s=(e-r)/a+(e<r)*6:e===i?s=(r-n)/a+2:s=(n-e)/a+4,a/=c<.5?i+o:2-i-o,s*=60):a=c>0&&c<1?0:s,new pt(s,a,c,t.opacity)}function Ee(t,n,e,r){return arguments.length===1?go(t):new pt(t,n,e,r??1)}function pt(t,n,e,r){this.h=+t,this.s=+n,this.l=+e,this.opacity=+r}yn(pt,Ee,Ln(Ut,{brighter(t){return t=t==null?gn:Math.pow(gn,t),new pt(this.h,this.s,this.l*t,this.opacity)},darker(t){return t=t==null?Gt:Math.pow(Gt,t),new pt(this.h,this.s,this.l*t,this.opacity)},rgb(){var t=this.h%360+(this.h<0)*360,n=isNaN(t)||isNaN(this.s)?0:this.s,e=this.l,r=e+(e<.5?e:1-e)*n,o=2*e-r;return new I(yr(t>=240?t-240:t+120,o,r),yr(t,o,r),yr(t<120?t+240:t-120,o,r),this.opacity)},clamp(){return new pt(ho(this.h),Ne(this.s),Ne(this.l),Ae(this.opacity))},displayable(){return(0<=this.s&&this.s<=1||isNaN(this.s))&&0<=this.l&&this.l<=1&&0<=this.opacity&&this.opacity<=1},formatHsl(){let t=Ae(this.opacity);return`${t===1?"hsl(":"hsla("}${ho(this.h)}, ${Ne(this.s)*100}%, ${Ne(this.l)*100}%${t===1?")":`, ${t})`}`}}));function ho(t){return t=(t||0)%360,t<0?t+360:t}function Ne(t){return Math.max(0,Math.min(1,t||0))}function yr(t,n,e){return(t<60?n+(e-n)*t/60:t<180?e:t<240?n+(e-n)*(240-t)/60:n)*255}var yo=Math.PI/180,vo=180/Math.PI,Pe=18,xo=.96422,bo=1,wo=.82521,ko=4/29,_n=6/29,Mo=3*_n*_n,vu=_n*_n*_n;function To(t){if(t instanceof xt)return new xt(t.l,t.a,t.b,t.opacity);if(t instanceof Tt)return Co(t);t instanceof I||(t=kr(t));var n=wr(t.r),e=wr(t.g),r=wr(t.b),o=vr((.2225045*n+.7168786*e+.0606169*r)/bo),i,s;return n===e&&e===r?i=s=o:(i=vr((.4360747*n+.3850649*e+.1430804*r)/xo),s=vr((.0139322*n+.0971045*e+.7141733*r)/wo)),new xt(116*o-16,500*(i-o),200*(o-s),t.opacity)}function So(t,n,e,r){return arguments.length===1?To(t):new xt(t,n,e,r??1)}function xt(t,n,e,r){this.l=+t,this.a=+n,this.b=+e,this.opacity=+r}yn(xt,So,Ln(Ut,{brighter(t){return new xt(this.l+Pe*(t??1),this.a,this.b,this.opacity)},darker(t){return new xt(this.l-Pe*(t??1),this.a,this.b,this.opacity)},rgb(){var t=(this.l+16)/116,n=isNaN(this.a)?t:t+this.a/500,e=isNaN(this.b)?t:t-this.b/200;return n=xo*xr(n),t=bo*xr(t),e=wo*xr(e),new I(br(3.1338561*n-1.6168667*t-.4906146*e),br(-.9787684*n+1.9161415*t+.033454*e),br(.0719453*n-.2289914*t+1.4052427*e),this.opacity)}}));function vr(t){return t>vu?Math.pow(t,1/3):t/Mo+ko}function xr(t){return t>_n?t*t*t:Mo*(t-ko)}function br(t){return 255*(t<=.0031308?12.92*t:1.055*Math.pow(t,1/2.4)-.055)}function wr(t){return(t/=255)<=.04045?t/12.92:Math.pow((t+.055)/1.055,2.4)}function xu(t){if(t instanceof Tt)return new Tt(t.h,t.c,t.l,t.opacity);if(t instanceof xt||(t=To(t)),t.a===0&&t.b===0)return new Tt(NaN,0<t.l&&t.l<100?0:NaN,t.l,t.opacity);var n=Math.atan2(t.b,t.a)*vo;return new Tt(n<0?n+360:n,Math.sqrt(t.a*t.a+t.b*t.b),t.l,t.opacity)}function Re(t,n,e,r){return arguments.length===1?xu(t):new Tt(t,n,e,r??1)}function Tt(t,n,e,r){this.h=+t,this.c=+n,this.l=+e,this.opacity=+r}function Co(t){if(isNaN(t.h))return new xt(t.l,0,0,t.opacity);var n=t.h*yo;return new xt(t.l,Math.cos(n)*t.c,Math.sin(n)*t.c,t.opacity)}yn(Tt,Re,Ln(Ut,{brighter(t){return new Tt(this.h,this.c,this.l+Pe*(t??1),this.opacity)},darker(t){return new Tt(this.h,this.c,this.l-Pe*(t??1),this.opacity)},rgb(){return Co(this).rgb()}}));var $o=-.14861,Mr=1.78277,Tr=-.29227,De=-.90649,On=1.97294,po=On*De,mo=On*Mr,_o=Mr*Tr-De*$o;function bu(t){if(t instanceof Kt)return new Kt(t.h,t.s,t.l,t.opacity);t instanceof I||(t=kr(t));var n=t.r/255,e=t.g/255,r=t.b/255,o=(_o*r+po*n-mo*e)/(_o+po-mo),i=r-o,s=(On*(e-o)-Tr*i)/De,a=Math.sqrt(s*s+i*i)/(On*o*(1-o)),c=a?Math.atan2(s,i)*vo-120:NaN;return new Kt(c<0?c+360:c,a,o,t.opacity)}function Fe(t,n,e,r){return arguments.length===1?bu(t):new Kt(t,n,e,r??1)}function Kt(t,n,e,r){this.h=+t,this.s=+n,this.l=+e,this.opacity=+r}yn(Kt,Fe,Ln(Ut,{brighter(t){return t=t==null?gn:Math.pow(gn,t),new Kt(this.h,this.s,this.l*t,this.opacity)},darker(t){return t=t==null?Gt:Math.pow(Gt,t),new Kt(this.h,this.s,this.l*t,this.opacity)},rgb(){var t=isNaN(this.h)?0:(this.h+120)*yo,n=+this.l,e=isNaN(this.s)?0:this.s*n*(1-n),r=Math.cos(t),o=Math.sin(t);return new I(255*(n+e*($o*r+Mr*o)),255*(n+e*(Tr*r+De*o)),255*(n+e*(On*r)),this.opacity)}}));function Eo(t,n,e,r,o){var i=t*t,s=i*t;return((1-3*t+3*i-s)*n+(4-6*i+3*s)*e+(1+3*t+3*i-3*s)*r+s*o)/6}function wu(t){var n=t.length-1;return function(e){var r=e<=0?e=0:e>=1?(e=1,n-1):Math.floor(e*n),o=t[r],i=t[r+1],s=r>0?t[r-1]:2*o-i,a=r<n-1?t[r+2]:2*i-o;return Eo((e-r/n)*n,s,o,i,a)}}function ku(t){var n=t.length;return function(e){var r=Math.floor(((e%=1)<0?++e:e)*n),o=t[(r+n-1)%n],i=t[r%n],s=t[(r+1)%n],a=t[(r+2)%n];return Eo((e-r/n)*n,o,i,s,a)}}var Oe=t=>()=>t;function Ro(t,n){return function(e){return t+e*n}}function Mu(t,n,e){return t=Math.pow(t,e),n=Math.pow(n,e)-t,e=1/e,function(r){return Math.pow(t+r*n,e)}}function Nr(t,n){var e=n-t;return e?Ro(t,e>180||e<-180?e-360*Math.round(e/360):e):Oe(isNaN(t)?n:t)}function Tu(t){return(t=+t)==1?Z:function(n,e){return e-n?Mu(n,e,t):Oe(isNaN(n)?e:n)}}function Z(t,n){var e=n-t;return e?Ro(t,e):Oe(isNaN(t)?n:t)}var No=(function t(n){var e=Tu(n);function r(o,i){var s=e((o=In(o)).r,(i=In(i)).r),a=e(o.g,i.g),c=e(o.b,i.b),l=Z(o.opacity,i.opacity);return function(h){return o.r=s(h),o.g=a(h),o.b=c(h),o.opacity=l(h),o+""}}return r.gamma=t,r})(1);function Do(t){return function(n){var e=n.length,r=new Array(e),o=new Array(e),i=new Array(e),s,a;for(s=0;s<e;++s)a=In(n[s]),r[s]=a.r||0,o[s]=a.g||0,i[s]=a.b||0;return r=t(r),o=t(o),i=t(i),a.opacity=1,function(c){return a.r=r(c),a.g=o(c),a.b=i(c),a+""}}}var kh=Do(wu),Mh=Do(ku);function Su(t,n){n||(n=[]);var e=t?Math.min(n.length,t.length):0,r=n.slice(),o;return function(i){for(o=0;o<e;++o)r[o]=t[o]*(1-i)+n[o]*i;return r}}function Cu(t){return ArrayBuffer.isView(t)&&!(t instanceof DataView)}function $u(t,n){var e=n?n.length:0,r=t?Math.min(e,t.length):0,o=new Array(r),i=new Array(e),s;for(s=0;s<r;++s)o[s]=Le(t[s],n[s]);for(;s<e;++s)i[s]=n[s];return function(a){for(s=0;s<r;++s)i[s]=o[s](a);return i}}function Nu(t,n){var e=new Date;return t=+t,n=+n,function(r){return e.setTime(t*(1-r)+n*r),e}}function dt(t,n){return t=+t,n=+n,function(e){return t*(1-e)+n*e}}function Au(t,n){var e={},r={},o;(t===null||typeof t!="object")&&(t={}),(n===null||typeof n!="object")&&(n={});for(o in n)o in t?e[o]=Le(t[o],n[o]):r[o]=n[o];return function(i){for(o in e)r[o]=e[o](i);return r}}var Cr=/[-+]?(?:\d+\.?\d*|\.?\d+)(?:[eE][-+]?\d+)?/g,Sr=new RegExp(Cr.source,"g");function Pu(t){return function(){return t}}function Eu(t){return function(n){return t(n)+""}}function Ru(t,n){var e=Cr.lastIndex=Sr.lastIndex=0,r,o,i,s=-1,a=[],c=[];for(t=t+"",n=n+"";(r=Cr.exec(t))&&(o=Sr.exec(n));)(i=o.index)>e&&(i=n.slice(e,i),a[s]?a[s]+=i:a[++s]=i),(r=r[0])===(o=o[0])?a[s]?a[s]+=o:a[++s]=o:(a[++s]=null,c.push({i:s,x:dt(r,o)})),e=Sr.lastIndex;return e<n.length&&(i=n.slice(e),a[s]?a[s]+=i:a[++s]=i),a.length<2?c[0]?Eu(c[0].x):Pu(n):(n=c.length,function(l){for(var h=0,p;h<n;++h)a[(p=c[h]).i]=p.x(l);return a.join("")})}function Le(t,n){var e=typeof n,r;return n==null||e==="boolean"?Oe(n):(e==="number"?dt:e==="string"?(r=vn(n))?(n=r,No):Ru:n instanceof vn?No:n instanceof Date?Nu:Cu(n)?Su:Array.isArray(n)?$u:typeof n.valueOf!="function"&&typeof n.toString!="function"||isNaN(n)?Au:dt)(t,n)}function Fo(t,n){return t=+t,n=+n,function(e){return Math.round(t*(1-e)+n*e)}}var Ao=180/Math.PI,$r={translateX:0,translateY:0,rotate:0,skewX:0,scaleX:1,scaleY:1};function Uo(t,n,e,r,o,i){var s,a,c;return(s=Math.sqrt(t*t+n*n))&&(t/=s,n/=s),(c=t*e+n*r)&&(e-=t*c,r-=n*c),(a=Math.sqrt(e*e+r*r))&&(e/=a,r/=a,c/=a),t*r<n*e&&(t=-t,n=-n,c=-c,s=-s),{translateX:o,translateY:i,rotate:Math.atan2(n,t)*Ao,skewX:Math.atan(c)*Ao,scaleX:s,scaleY:a}}var Ue;function Du(t){let n=new(typeof DOMMatrix=="function"?DOMMatrix:WebKitCSSMatrix)(t+"");return n.isIdentity?$r:Uo(n.a,n.b,n.c,n.d,n.e,n.f)}function Fu(t){return t==null||(Ue||(Ue=document.createElementNS("http://www.w3.org/2000/svg","g")),Ue.setAttribute("transform",t),!(t=Ue.transform.baseVal.consolidate()))?$r:(t=t.matrix,Uo(t.a,t.b,t.c,t.d,t.e,t.f))}function Oo(t,n,e,r){function o(l){return l.length?l.pop()+" ":""}function i(l,h,p,f,d,_){if(l!==p||h!==f){var w=d.push("translate(",null,n,null,e);_.push({i:w-4,x:dt(l,p)},{i:w-2,x:dt(h,f)})}else(p||f)&&d.push("translate("+p+n+f+e)}function s(l,h,p,f){l!==h?(l-h>180?h+=360:h-l>180&&(l+=360),f.push({i:p.push(o(p)+"rotate(",null,r)-2,x:dt(l,h)})):h&&p.push(o(p)+"rotate("+h+r)}function a(l,h,p,f){l!==h?f.push({i:p.push(o(p)+"skewX(",null,r)-2,x:dt(l,h)}):h&&p.push(o(p)+"skewX("+h+r)}function c(l,h,p,f,d,_){if(l!==p||h!==f){var w=d.push(o(d)+"scale(",null,",",null,")");_.push({i:w-4,x:dt(l,p)},{i:w-2,x:dt(h,f)})}else(p!==1||f!==1)&&d.push(o(d)+"scale("+p+","+f+")")}return function(l,h){var p=[],f=[];return l=t(l),h=t(h),i(l.translateX,l.translateY,h.translateX,h.translateY,p,f),s(l.rotate,h.rotate,p,f),a(l.skewX,h.skewX,p,f),c(l.scaleX,l.scaleY,h.scaleX,h.scaleY,p,f),l=h=null,function(d){for(var _=-1,w=f.length,y;++_<w;)p[(y=f[_]).i]=y.x(d);return p.join("")}}}var Th=Oo(Du,"px, ","px)","deg)"),Sh=Oo(Fu,", ",")",")"),Uu=1e-12;function Po(t){return((t=Math.exp(t))+1/t)/2}function Ou(t){return((t=Math.exp(t))-1/t)/2}function Lu(t){return((t=Math.exp(2*t))-1)/(t+1)}var Ch=(function t(n,e,r){function o(i,s){var a=i[0],c=i[1],l=i[2],h=s[0],p=s[1],f=s[2],d=h-a,_=p-c,w=d*d+_*_,y,g;if(w<Uu)g=Math.log(f/l)/n,y=function(E){return[a+E*d,c+E*_,l*Math.exp(n*E*g)]};else{var v=Math.sqrt(w),M=(f*f-l*l+r*w)/(2*l*e*v),T=(f*f-l*l-r*w)/(2*f*e*v),D=Math.log(Math.sqrt(M*M+1)-M),b=Math.log(Math.sqrt(T*T+1)-T);g=(b-D)/n,y=function(E){var j=E*g,ot=Po(D),Y=l/(e*v)*(ot*Lu(n*j+D)-Ou(D));return[a+Y*d,c+Y*_,l*ot/Po(n*j+D)]}}return y.duration=Math.abs(g)*1e3*n/Math.SQRT2,y}return o.rho=function(i){var s=Math.max(.001,+i),a=s*s,c=a*a;return t(s,a,c)},o})(Math.SQRT2,2,4);function Lo(t){return function(n,e){var r=t((n=Ee(n)).h,(e=Ee(e)).h),o=Z(n.s,e.s),i=Z(n.l,e.l),s=Z(n.opacity,e.opacity);return function(a){return n.h=r(a),n.s=o(a),n.l=i(a),n.opacity=s(a),n+""}}}var $h=Lo(Nr),Nh=Lo(Z);function Io(t){return function(n,e){var r=t((n=Re(n)).h,(e=Re(e)).h),o=Z(n.c,e.c),i=Z(n.l,e.l),s=Z(n.opacity,e.opacity);return function(a){return n.h=r(a),n.c=o(a),n.l=i(a),n.opacity=s(a),n+""}}}var Ah=Io(Nr),Ph=Io(Z);function Ho(t){return(function n(e){e=+e;function r(o,i){var s=t((o=Fe(o)).h,(i=Fe(i)).h),a=Z(o.s,i.s),c=Z(o.l,i.l),l=Z(o.opacity,i.opacity);return function(h){return o.h=s(h),o.s=a(h),o.l=c(Math.pow(h,e)),o.opacity=l(h),o+""}}return r.gamma=n,r})(1)}var Eh=Ho(Nr),Rh=Ho(Z);function Iu(t){return Math.abs(t=Math.round(t))>=1e21?t.toLocaleString("en").replace(/,/g,""):t.toString(10)}function He(t,n){if(!isFinite(t)||t===0)return null;var e=(t=n?t.toExponential(n-1):t.toExponential()).indexOf("e"),r=t.slice(0,e);return[r.length>1?r[0]+r.slice(2):r,+t.slice(e+1)]}function xn(t){return t=He(Math.abs(t)),t?t[1]:NaN}function Hu(t,n){return function(e,r){for(var o=e.length,i=[],s=0,a=t[0],c=0;o>0&&a>0&&(c+a+1>r&&(a=Math.max(1,r-c)),i.push(e.substring(o-=a,o+a)),!((c+=a+1)>r));)a=t[s=(s+1)%t.length];return i.reverse().join(n)}}function qu(t){return function(n){return n.replace(/[0-9]/g,function(e){return t[+e]})}}var Yu=/^(?:(.)?([<>=^]))?([+\-( ])?([$#])?(0)?(\d+)?(,)?(\.\d+)?(~)?([a-z%])?$/i;function Hn(t){if(!(n=Yu.exec(t)))throw new Error("invalid format: "+t);var n;return new Ar({fill:n[1],align:n[2],sign:n[3],symbol:n[4],zero:n[5],width:n[6],comma:n[7],precision:n[8]&&n[8].slice(1),trim:n[9],type:n[10]})}Hn.prototype=Ar.prototype;function Ar(t){this.fill=t.fill===void 0?" ":t.fill+"",this.align=t.align===void 0?">":t.align+"",this.sign=t.sign===void 0?"-":t.sign+"",this.symbol=t.symbol===void 0?"":t.symbol+"",this.zero=!!t.zero,this.width=t.width===void 0?void 0:+t.width,this.comma=!!t.comma,this.precision=t.precision===void 0?void 0:+t.precision,this.trim=!!t.trim,this.type=t.type===void 0?"":t.type+""}Ar.prototype.toString=function(){return this.fill+this.align+this.sign+this.symbol+(this.zero?"0":"")+(this.width===void 0?"":Math.max(1,this.width|0))+(this.comma?",":"")+(this.precision===void 0?"":"."+Math.max(0,this.precision|0))+(this.trim?"~":"")+this.type};function Wu(t){t:for(var n=t.length,e=1,r=-1,o;e<n;++e)switch(t[e]){case".":r=o=e;break;case"0":r===0&&(r=e),o=e;break;default:if(!+t[e])break t;r>0&&(r=0);break}return r>0?t.slice(0,r)+t.slice(o+1):t}var qe;function zu(t,n){var e=He(t,n);if(!e)return qe=void 0,t.toPrecision(n);var r=e[0],o=e[1],i=o-(qe=Math.max(-8,Math.min(8,Math.floor(o/3)))*3)+1,s=r.length;return i===s?r:i>s?r+new Array(i-s+1).join("0"):i>0?r.slice(0,i)+"."+r.slice(i):"0."+new Array(1-i).join("0")+He(t,Math.max(0,n+i-1))[0]}function qo(t,n){var e=He(t,n);if(!e)return t+"";var r=e[0],o=e[1];return o<0?"0."+new Array(-o).join("0")+r:r.length>o+1?r.slice(0,o+1)+"."+r.slice(o+1):r+new Array(o-r.length+2).join("0")}var Yo={"%":(t,n)=>(t*100).toFixed(n),b:t=>Math.round(t).toString(2),c:t=>t+"",d:Iu,e:(t,n)=>t.toExponential(n),f:(t,n)=>t.toFixed(n),g:(t,n)=>t.toPrecision(n),o:t=>Math.round(t).toString(8),p:(t,n)=>qo(t*100,n),r:qo,s:zu,X:t=>Math.round(t).toString(16).toUpperCase(),x:t=>Math.round(t).toString(16)};function Wo(t){return t}var zo=Array.prototype.map,jo=["y","z","a","f","p","n","\xB5","m","","k","M","G","T","P","E","Z","Y"];function ju(t){var n=t.grouping===void 0||t.thousands===void 0?Wo:Hu(zo.call(t.grouping,Number),t.thousands+""),e=t.currency===void 0?"":t.currency[0]+"",r=t.currency===void 0?"":t.currency[1]+"",o=t.decimal===void 0?".":t.decimal+"",i=t.numerals===void 0?Wo:qu(zo.call(t.numerals,String)),s=t.percent===void 0?"%":t.percent+"",a=t.minus===void 0?"\u2212":t.minus+"",c=t.nan===void 0?"NaN":t.nan+"";function l(p,f){p=Hn(p);var d=p.fill,_=p.align,w=p.sign,y=p.symbol,g=p.zero,v=p.width,M=p.comma,T=p.precision,D=p.trim,b=p.type;b==="n"?(M=!0,b="g"):Yo[b]||(T===void 0&&(T=12),D=!0,b="g"),(g||d==="0"&&_==="=")&&(g=!0,d="0",_="=");var E=(f&&f.prefix!==void 0?f.prefix:"")+(y==="$"?e:y==="#"&&/[boxX]/.test(b)?"0"+b.toLowerCase():""),j=(y==="$"?r:/[%p]/.test(b)?s:"")+(f&&f.suffix!==void 0?f.suffix:""),ot=Yo[b],Y=/[defgprs%]/.test(b);T=T===void 0?6:/[gprs]/.test(b)?Math.max(1,Math.min(21,T)):Math.max(0,Math.min(20,T));function st(S){var wt=E,B=j,Nt,Gn,rn;if(b==="c")B=ot(S)+B,S="";else{S=+S;var on=S<0||1/S<0;if(S=isNaN(S)?c:ot(Math.abs(S),T),D&&(S=Wu(S)),on&&+S==0&&w!=="+"&&(on=!1),wt=(on?w==="("?w:a:w==="-"||w==="("?"":w)+wt,B=(b==="s"&&!isNaN(S)&&qe!==void 0?jo[8+qe/3]:"")+B+(on&&w==="("?")":""),Y){for(Nt=-1,Gn=S.length;++Nt<Gn;)if(rn=S.charCodeAt(Nt),48>rn||rn>57){B=(rn===46?o+S.slice(Nt+1):S.slice(Nt))+B,S=S.slice(0,Nt);break}}}M&&!g&&(S=n(S,1/0));var sn=wt.length+S.length+B.length,at=sn<v?new Array(v-sn+1).join(d):"";switch(M&&g&&(S=n(at+S,at.length?v-B.length:1/0),at=""),_){case"<":S=wt+S+B+at;break;case"=":S=wt+at+S+B;break;case"^":S=at.slice(0,sn=at.length>>1)+wt+S+B+at.slice(sn);break;default:S=at+wt+S+B;break}return i(S)}return st.toString=function(){return p+""},st}function h(p,f){var d=Math.max(-8,Math.min(8,Math.floor(xn(f)/3)))*3,_=Math.pow(10,-d),w=l((p=Hn(p),p.type="f",p),{suffix:jo[8+d/3]});return function(y){return w(_*y)}}return{format:l,formatPrefix:h}}var Ie,Pr,Er;Bu({thousands:",",grouping:[3],currency:["$",""]});function Bu(t){return Ie=ju(t),Pr=Ie.format,Er=Ie.formatPrefix,Ie}function Bo(t){return Math.max(0,-xn(Math.abs(t)))}function Xo(t,n){return Math.max(0,Math.max(-8,Math.min(8,Math.floor(xn(n)/3)))*3-xn(Math.abs(t)))}function Vo(t,n){return t=Math.abs(t),n=Math.abs(n)-t,Math.max(0,xn(n)-xn(t))+1}var Rr=new Date,Dr=new Date;function L(t,n,e,r){function o(i){return t(i=arguments.length===0?new Date:new Date(+i)),i}return o.floor=i=>(t(i=new Date(+i)),i),o.ceil=i=>(t(i=new Date(i-1)),n(i,1),t(i),i),o.round=i=>{let s=o(i),a=o.ceil(i);return i-s<a-i?s:a},o.offset=(i,s)=>(n(i=new Date(+i),s==null?1:Math.floor(s)),i),o.range=(i,s,a)=>{let c=[];if(i=o.ceil(i),a=a==null?1:Math.floor(a),!(i<s)||!(a>0))return c;let l;do c.push(l=new Date(+i)),n(i,a),t(i);while(l<i&&i<s);return c},o.filter=i=>L(s=>{if(s>=s)for(;t(s),!i(s);)s.setTime(s-1)},(s,a)=>{if(s>=s)if(a<0)for(;++a<=0;)for(;n(s,-1),!i(s););else for(;--a>=0;)for(;n(s,1),!i(s););}),e&&(o.count=(i,s)=>(Rr.setTime(+i),Dr.setTime(+s),t(Rr),t(Dr),Math.floor(e(Rr,Dr))),o.every=i=>(i=Math.floor(i),!isFinite(i)||!(i>0)?null:i>1?o.filter(r?s=>r(s)%i===0:s=>o.count(0,s)%i===0):o)),o}var Ye=L(()=>{},(t,n)=>{t.setTime(+t+n)},(t,n)=>n-t);Ye.every=t=>(t=Math.floor(t),!isFinite(t)||!(t>0)?null:t>1?L(n=>{n.setTime(Math.floor(n/t)*t)},(n,e)=>{n.setTime(+n+e*t)},(n,e)=>(e-n)/t):Ye);var Oh=Ye.range,St=1e3,it=St*60,Ct=it*60,$t=Ct*24,Ur=$t*7,Zo=$t*30,Fr=$t*365,Ot=L(t=>{t.setTime(t-t.getMilliseconds())},(t,n)=>{t.setTime(+t+n*St)},(t,n)=>(n-t)/St,t=>t.getUTCSeconds()),Lh=Ot.range,Or=L(t=>{t.setTime(t-t.getMilliseconds()-t.getSeconds()*St)},(t,n)=>{t.setTime(+t+n*it)},(t,n)=>(n-t)/it,t=>t.getMinutes()),Ih=Or.range,We=L(t=>{t.setUTCSeconds(0,0)},(t,n)=>{t.setTime(+t+n*it)},(t,n)=>(n-t)/it,t=>t.getUTCMinutes()),Hh=We.range,Lr=L(t=>{t.setTime(t-t.getMilliseconds()-t.getSeconds()*St-t.getMinutes()*it)},(t,n)=>{t.setTime(+t+n*Ct)},(t,n)=>(n-t)/Ct,t=>t.getHours()),qh=Lr.range,ze=L(t=>{t.setUTCMinutes(0,0,0)},(t,n)=>{t.setTime(+t+n*Ct)},(t,n)=>(n-t)/Ct,t=>t.getUTCHours()),Yh=ze.range,bn=L(t=>t.setHours(0,0,0,0),(t,n)=>t.setDate(t.getDate()+n),(t,n)=>(n-t-(n.getTimezoneOffset()-t.getTimezoneOffset())*it)/$t,t=>t.getDate()-1),Wh=bn.range,wn=L(t=>{t.setUTCHours(0,0,0,0)},(t,n)=>{t.setUTCDate(t.getUTCDate()+n)},(t,n)=>(n-t)/$t,t=>t.getUTCDate()-1),zh=wn.range,Ko=L(t=>{t.setUTCHours(0,0,0,0)},(t,n)=>{t.setUTCDate(t.getUTCDate()+n)},(t,n)=>(n-t)/$t,t=>Math.floor(t/$t)),jh=Ko.range;function Qt(t){return L(n=>{n.setDate(n.getDate()-(n.getDay()+7-t)%7),n.setHours(0,0,0,0)},(n,e)=>{n.setDate(n.getDate()+e*7)},(n,e)=>(e-n-(e.getTimezoneOffset()-n.getTimezoneOffset())*it)/Ur)}var qn=Qt(0),Yn=Qt(1),Xu=Qt(2),Vu=Qt(3),Jt=Qt(4),Zu=Qt(5),Ku=Qt(6),Bh=qn.range,Xh=Yn.range,Vh=Xu.range,Zh=Vu.range,Kh=Jt.range,Gh=Zu.range,Qh=Ku.range;function tn(t){return L(n=>{n.setUTCDate(n.getUTCDate()-(n.getUTCDay()+7-t)%7),n.setUTCHours(0,0,0,0)},(n,e)=>{n.setUTCDate(n.getUTCDate()+e*7)},(n,e)=>(e-n)/Ur)}var kn=tn(0),Wn=tn(1),Gu=tn(2),Qu=tn(3),nn=tn(4),Ju=tn(5),tl=tn(6),Jh=kn.range,tp=Wn.range,np=Gu.range,ep=Qu.range,rp=nn.range,ip=Ju.range,op=tl.range,Ir=L(t=>{t.setDate(1),t.setHours(0,0,0,0)},(t,n)=>{t.setMonth(t.getMonth()+n)},(t,n)=>n.getMonth()-t.getMonth()+(n.getFullYear()-t.getFullYear())*12,t=>t.getMonth()),sp=Ir.range,je=L(t=>{t.setUTCDate(1),t.setUTCHours(0,0,0,0)},(t,n)=>{t.setUTCMonth(t.getUTCMonth()+n)},(t,n)=>n.getUTCMonth()-t.getUTCMonth()+(n.getUTCFullYear()-t.getUTCFullYear())*12,t=>t.getUTCMonth()),ap=je.range,bt=L(t=>{t.setMonth(0,1),t.setHours(0,0,0,0)},(t,n)=>{t.setFullYear(t.getFullYear()+n)},(t,n)=>n.getFullYear()-t.getFullYear(),t=>t.getFullYear());bt.every=t=>!isFinite(t=Math.floor(t))||!(t>0)?null:L(n=>{n.setFullYear(Math.floor(n.getFullYear()/t)*t),n.setMonth(0,1),n.setHours(0,0,0,0)},(n,e)=>{n.setFullYear(n.getFullYear()+e*t)});var up=bt.range,mt=L(t=>{t.setUTCMonth(0,1),t.setUTCHours(0,0,0,0)},(t,n)=>{t.setUTCFullYear(t.getUTCFullYear()+n)},(t,n)=>n.getUTCFullYear()-t.getUTCFullYear(),t=>t.getUTCFullYear());mt.every=t=>!isFinite(t=Math.floor(t))||!(t>0)?null:L(n=>{n.setUTCFullYear(Math.floor(n.getUTCFullYear()/t)*t),n.setUTCMonth(0,1),n.setUTCHours(0,0,0,0)},(n,e)=>{n.setUTCFullYear(n.getUTCFullYear()+e*t)});var lp=mt.range;function Go(t,n,e,r,o,i){let s=[[Ot,1,St],[Ot,5,5*St],[Ot,15,15*St],[Ot,30,30*St],[i,1,it],[i,5,5*it],[i,15,15*it],[i,30,30*it],[o,1,Ct],[o,3,3*Ct],[o,6,6*Ct],[o,12,12*Ct],[r,1,$t],[r,2,2*$t],[e,1,Ur],[n,1,Zo],[n,3,3*Zo],[t,1,Fr]];function a(l,h,p){let f=h<l;f&&([l,h]=[h,l]);let d=p&&typeof p.range=="function"?p:c(l,h,p),_=d?d.range(l,+h+1):[];return f?_.reverse():_}function c(l,h,p){let f=Math.abs(h-l)/p,d=Ce(([,,y])=>y).right(s,f);if(d===s.length)return t.every(Fn(l/Fr,h/Fr,p));if(d===0)return Ye.every(Math.max(Fn(l,h,p),1));let[_,w]=s[f/s[d-1][2]<s[d][2]/f?d-1:d];return _.every(w)}return[a,c]}var[Qo,Jo]=Go(mt,je,kn,Ko,ze,We),[nl,el]=Go(bt,Ir,qn,bn,Lr,Or);function Hr(t){if(0<=t.y&&t.y<100){var n=new Date(-1,t.m,t.d,t.H,t.M,t.S,t.L);return n.setFullYear(t.y),n}return new Date(t.y,t.m,t.d,t.H,t.M,t.S,t.L)}function qr(t){if(0<=t.y&&t.y<100){var n=new Date(Date.UTC(-1,t.m,t.d,t.H,t.M,t.S,t.L));return n.setUTCFullYear(t.y),n}return new Date(Date.UTC(t.y,t.m,t.d,t.H,t.M,t.S,t.L))}function zn(t,n,e){return{y:t,m:n,d:e,H:0,M:0,S:0,L:0}}function rl(t){var n=t.dateTime,e=t.date,r=t.time,o=t.periods,i=t.days,s=t.shortDays,a=t.months,c=t.shortMonths,l=jn(o),h=Bn(o),p=jn(i),f=Bn(i),d=jn(s),_=Bn(s),w=jn(a),y=Bn(a),g=jn(c),v=Bn(c),M={a:rn,A:on,b:sn,B:at,c:null,d:os,e:os,f:Sl,g:Ul,G:Ll,H:kl,I:Ml,j:Tl,L:cs,m:Cl,M:$l,p:ra,q:ia,Q:us,s:ls,S:Nl,u:Al,U:Pl,V:El,w:Rl,W:Dl,x:null,X:null,y:Fl,Y:Ol,Z:Il,"%":as},T={a:oa,A:sa,b:aa,B:ua,c:null,d:ss,e:ss,f:Wl,g:Jl,G:nc,H:Hl,I:ql,j:Yl,L:hs,m:zl,M:jl,p:la,q:ca,Q:us,s:ls,S:Bl,u:Xl,U:Vl,V:Zl,w:Kl,W:Gl,x:null,X:null,y:Ql,Y:tc,Z:ec,"%":as},D={a:Y,A:st,b:S,B:wt,c:B,d:rs,e:rs,f:vl,g:es,G:ns,H:is,I:is,j:ml,L:yl,m:dl,M:_l,p:ot,q:pl,Q:bl,s:wl,S:gl,u:ul,U:ll,V:cl,w:al,W:fl,x:Nt,X:Gn,y:es,Y:ns,Z:hl,"%":xl};M.x=b(e,M),M.X=b(r,M),M.c=b(n,M),T.x=b(e,T),T.X=b(r,T),T.c=b(n,T);function b(x,k){return function($){var m=[],X=-1,A=0,K=x.length,G,It,ei;for($ instanceof Date||($=new Date(+$));++X<K;)x.charCodeAt(X)===37&&(m.push(x.slice(A,X)),(It=ts[G=x.charAt(++X)])!=null?G=x.charAt(++X):It=G==="e"?" ":"0",(ei=k[G])&&(G=ei($,It)),m.push(G),A=X+1);return m.push(x.slice(A,X)),m.join("")}}function E(x,k){return function($){var m=zn(1900,void 0,1),X=j(m,x,$+="",0),A,K;if(X!=$.length)return null;if("Q"in m)return new Date(m.Q);if("s"in m)return new Date(m.s*1e3+("L"in m?m.L:0));if(k&&!("Z"in m)&&(m.Z=0),"p"in m&&(m.H=m.H%12+m.p*12),m.m===void 0&&(m.m="q"in m?m.q:0),"V"in m){if(m.V<1||m.V>53)return null;"w"in m||(m.w=1),"Z"in m?(A=qr(zn(m.y,0,1)),K=A.getUTCDay(),A=K>4||K===0?Wn.ceil(A):Wn(A),A=wn.offset(A,(m.V-1)*7),m.y=A.getUTCFullYear(),m.m=A.getUTCMonth(),m.d=A.getUTCDate()+(m.w+6)%7):(A=Hr(zn(m.y,0,1)),K=A.getDay(),A=K>4||K===0?Yn.ceil(A):Yn(A),A=bn.offset(A,(m.V-1)*7),m.y=A.getFullYear(),m.m=A.getMonth(),m.d=A.getDate()+(m.w+6)%7)}else("W"in m||"U"in m)&&("w"in m||(m.w="u"in m?m.u%7:"W"in m?1:0),K="Z"in m?qr(zn(m.y,0,1)).getUTCDay():Hr(zn(m.y,0,1)).getDay(),m.m=0,m.d="W"in m?(m.w+6)%7+m.W*7-(K+5)%7:m.w+m.U*7-(K+6)%7);return"Z"in m?(m.H+=m.Z/100|0,m.M+=m.Z%100,qr(m)):Hr(m)}}function j(x,k,$,m){for(var X=0,A=k.length,K=$.length,G,It;X<A;){if(m>=K)return-1;if(G=k.charCodeAt(X++),G===37){if(G=k.charAt(X++),It=D[G in ts?k.charAt(X++):G],!It||(m=It(x,$,m))<0)return-1}else if(G!=$.charCodeAt(m++))return-1}return m}function ot(x,k,$){var m=l.exec(k.slice($));return m?(x.p=h.get(m[0].toLowerCase()),$+m[0].length):-1}function Y(x,k,$){var m=d.exec(k.slice($));return m?(x.w=_.get(m[0].toLowerCase()),$+m[0].length):-1}function st(x,k,$){var m=p.exec(k.slice($));return m?(x.w=f.get(m[0].toLowerCase()),$+m[0].length):-1}function S(x,k,$){var m=g.exec(k.slice($));return m?(x.m=v.get(m[0].toLowerCase()),$+m[0].length):-1}function wt(x,k,$){var m=w.exec(k.slice($));return m?(x.m=y.get(m[0].toLowerCase()),$+m[0].length):-1}function B(x,k,$){return j(x,n,k,$)}function Nt(x,k,$){return j(x,e,k,$)}function Gn(x,k,$){return j(x,r,k,$)}function rn(x){return s[x.getDay()]}function on(x){return i[x.getDay()]}function sn(x){return c[x.getMonth()]}function at(x){return a[x.getMonth()]}function ra(x){return o[+(x.getHours()>=12)]}function ia(x){return 1+~~(x.getMonth()/3)}function oa(x){return s[x.getUTCDay()]}function sa(x){return i[x.getUTCDay()]}function aa(x){return c[x.getUTCMonth()]}function ua(x){return a[x.getUTCMonth()]}function la(x){return o[+(x.getUTCHours()>=12)]}function ca(x){return 1+~~(x.getUTCMonth()/3)}return{format:function(x){var k=b(x+="",M);return k.toString=function(){return x},k},parse:function(x){var k=E(x+="",!1);return k.toString=function(){return x},k},utcFormat:function(x){var k=b(x+="",T);return k.toString=function(){return x},k},utcParse:function(x){var k=E(x+="",!0);return k.toString=function(){return x},k}}}var ts={"-":"",_:" ",0:"0"},H=/^\s*\d+/,il=/^%/,ol=/[\\^$*+?|[\]().{}]/g;function N(t,n,e){var r=t<0?"-":"",o=(r?-t:t)+"",i=o.length;return r+(i<e?new Array(e-i+1).join(n)+o:o)}function sl(t){return t.replace(ol,"\\$&")}function jn(t){return new RegExp("^(?:"+t.map(sl).join("|")+")","i")}function Bn(t){return new Map(t.map((n,e)=>[n.toLowerCase(),e]))}function al(t,n,e){var r=H.exec(n.slice(e,e+1));return r?(t.w=+r[0],e+r[0].length):-1}function ul(t,n,e){var r=H.exec(n.slice(e,e+1));return r?(t.u=+r[0],e+r[0].length):-1}function ll(t,n,e){var r=H.exec(n.slice(e,e+2));return r?(t.U=+r[0],e+r[0].length):-1}function cl(t,n,e){var r=H.exec(n.slice(e,e+2));return r?(t.V=+r[0],e+r[0].length):-1}function fl(t,n,e){var r=H.exec(n.slice(e,e+2));return r?(t.W=+r[0],e+r[0].length):-1}function ns(t,n,e){var r=H.exec(n.slice(e,e+4));return r?(t.y=+r[0],e+r[0].length):-1}function es(t,n,e){var r=H.exec(n.slice(e,e+2));return r?(t.y=+r[0]+(+r[0]>68?1900:2e3),e+r[0].length):-1}function hl(t,n,e){var r=/^(Z)|([+-]\d\d)(?::?(\d\d))?/.exec(n.slice(e,e+6));return r?(t.Z=r[1]?0:-(r[2]+(r[3]||"00")),e+r[0].length):-1}function pl(t,n,e){var r=H.exec(n.slice(e,e+1));return r?(t.q=r[0]*3-3,e+r[0].length):-1}function dl(t,n,e){var r=H.exec(n.slice(e,e+2));return r?(t.m=r[0]-1,e+r[0].length):-1}function rs(t,n,e){var r=H.exec(n.slice(e,e+2));return r?(t.d=+r[0],e+r[0].length):-1}function ml(t,n,e){var r=H.exec(n.slice(e,e+3));return r?(t.m=0,t.d=+r[0],e+r[0].length):-1}function is(t,n,e){var r=H.exec(n.slice(e,e+2));return r?(t.H=+r[0],e+r[0].length):-1}function _l(t,n,e){var r=H.exec(n.slice(e,e+2));return r?(t.M=+r[0],e+r[0].length):-1}function gl(t,n,e){var r=H.exec(n.slice(e,e+2));return r?(t.S=+r[0],e+r[0].length):-1}function yl(t,n,e){var r=H.exec(n.slice(e,e+3));return r?(t.L=+r[0],e+r[0].length):-1}function vl(t,n,e){var r=H.exec(n.slice(e,e+6));return r?(t.L=Math.floor(r[0]/1e3),e+r[0].length):-1}function xl(t,n,e){var r=il.exec(n.slice(e,e+1));return r?e+r[0].length:-1}function bl(t,n,e){var r=H.exec(n.slice(e));return r?(t.Q=+r[0],e+r[0].length):-1}function wl(t,n,e){var r=H.exec(n.slice(e));return r?(t.s=+r[0],e+r[0].length):-1}function os(t,n){return N(t.getDate(),n,2)}function kl(t,n){return N(t.getHours(),n,2)}function Ml(t,n){return N(t.getHours()%12||12,n,2)}function Tl(t,n){return N(1+bn.count(bt(t),t),n,3)}function cs(t,n){return N(t.getMilliseconds(),n,3)}function Sl(t,n){return cs(t,n)+"000"}function Cl(t,n){return N(t.getMonth()+1,n,2)}function $l(t,n){return N(t.getMinutes(),n,2)}function Nl(t,n){return N(t.getSeconds(),n,2)}function Al(t){var n=t.getDay();return n===0?7:n}function Pl(t,n){return N(qn.count(bt(t)-1,t),n,2)}function fs(t){var n=t.getDay();return n>=4||n===0?Jt(t):Jt.ceil(t)}function El(t,n){return t=fs(t),N(Jt.count(bt(t),t)+(bt(t).getDay()===4),n,2)}function Rl(t){return t.getDay()}function Dl(t,n){return N(Yn.count(bt(t)-1,t),n,2)}function Fl(t,n){return N(t.getFullYear()%100,n,2)}function Ul(t,n){return t=fs(t),N(t.getFullYear()%100,n,2)}function Ol(t,n){return N(t.getFullYear()%1e4,n,4)}function Ll(t,n){var e=t.getDay();return t=e>=4||e===0?Jt(t):Jt.ceil(t),N(t.getFullYear()%1e4,n,4)}function Il(t){var n=t.getTimezoneOffset();return(n>0?"-":(n*=-1,"+"))+N(n/60|0,"0",2)+N(n%60,"0",2)}function ss(t,n){return N(t.getUTCDate(),n,2)}function Hl(t,n){return N(t.getUTCHours(),n,2)}function ql(t,n){return N(t.getUTCHours()%12||12,n,2)}function Yl(t,n){return N(1+wn.count(mt(t),t),n,3)}function hs(t,n){return N(t.getUTCMilliseconds(),n,3)}function Wl(t,n){return hs(t,n)+"000"}function zl(t,n){return N(t.getUTCMonth()+1,n,2)}function jl(t,n){return N(t.getUTCMinutes(),n,2)}function Bl(t,n){return N(t.getUTCSeconds(),n,2)}function Xl(t){var n=t.getUTCDay();return n===0?7:n}function Vl(t,n){return N(kn.count(mt(t)-1,t),n,2)}function ps(t){var n=t.getUTCDay();return n>=4||n===0?nn(t):nn.ceil(t)}function Zl(t,n){return t=ps(t),N(nn.count(mt(t),t)+(mt(t).getUTCDay()===4),n,2)}function Kl(t){return t.getUTCDay()}function Gl(t,n){return N(Wn.count(mt(t)-1,t),n,2)}function Ql(t,n){return N(t.getUTCFullYear()%100,n,2)}function Jl(t,n){return t=ps(t),N(t.getUTCFullYear()%100,n,2)}function tc(t,n){return N(t.getUTCFullYear()%1e4,n,4)}function nc(t,n){var e=t.getUTCDay();return t=e>=4||e===0?nn(t):nn.ceil(t),N(t.getUTCFullYear()%1e4,n,4)}function ec(){return"+0000"}function as(){return"%"}function us(t){return+t}function ls(t){return Math.floor(+t/1e3)}var Mn,ds,rc,Be,ms;ic({dateTime:"%x, %X",date:"%-m/%-d/%Y",time:"%-I:%M:%S %p",periods:["AM","PM"],days:["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"],shortDays:["Sun","Mon","Tue","Wed","Thu","Fri","Sat"],months:["January","February","March","April","May","June","July","August","September","October","November","December"],shortMonths:["Jan","Feb","Mar","Apr","May","Jun","Jul","Aug","Sep","Oct","Nov","Dec"]});function ic(t){return Mn=rl(t),ds=Mn.format,rc=Mn.parse,Be=Mn.utcFormat,ms=Mn.utcParse,Mn}var _s="%Y-%m-%dT%H:%M:%S.%LZ";function oc(t){return t.toISOString()}var hp=Date.prototype.toISOString?oc:Be(_s);function sc(t){var n=new Date(t);return isNaN(n)?null:n}var pp=+new Date("2000-01-01T00:00:00.000Z")?sc:ms(_s);function ys(t,n){switch(arguments.length){case 0:break;case 1:this.range(t);break;default:this.range(n).domain(t);break}return this}var Tp=Symbol("implicit");function ac(t){return function(){return t}}function uc(t){return+t}var gs=[0,1];function Tn(t){return t}function Yr(t,n){return(n-=t=+t)?function(e){return(e-t)/n}:ac(isNaN(n)?NaN:.5)}function lc(t,n){var e;return t>n&&(e=t,t=n,n=e),function(r){return Math.max(t,Math.min(n,r))}}function cc(t,n,e){var r=t[0],o=t[1],i=n[0],s=n[1];return o<r?(r=Yr(o,r),i=e(s,i)):(r=Yr(r,o),i=e(i,s)),function(a){return i(r(a))}}function fc(t,n,e){var r=Math.min(t.length,n.length)-1,o=new Array(r),i=new Array(r),s=-1;for(t[r]<t[0]&&(t=t.slice().reverse(),n=n.slice().reverse());++s<r;)o[s]=Yr(t[s],t[s+1]),i[s]=e(n[s],n[s+1]);return function(a){var c=no(t,a,1,r)-1;return i[c](o[c](a))}}function vs(t,n){return n.domain(t.domain()).range(t.range()).interpolate(t.interpolate()).clamp(t.clamp()).unknown(t.unknown())}function hc(){var t=gs,n=gs,e=Le,r,o,i,s=Tn,a,c,l;function h(){var f=Math.min(t.length,n.length);return s!==Tn&&(s=lc(t[0],t[f-1])),a=f>2?fc:cc,c=l=null,p}function p(f){return f==null||isNaN(f=+f)?i:(c||(c=a(t.map(r),n,e)))(r(s(f)))}return p.invert=function(f){return s(o((l||(l=a(n,t.map(r),dt)))(f)))},p.domain=function(f){return arguments.length?(t=Array.from(f,uc),h()):t.slice()},p.range=function(f){return arguments.length?(n=Array.from(f),h()):n.slice()},p.rangeRound=function(f){return n=Array.from(f),e=Fo,h()},p.clamp=function(f){return arguments.length?(s=f?!0:Tn,h()):s!==Tn},p.interpolate=function(f){return arguments.length?(e=f,h()):e},p.unknown=function(f){return arguments.length?(i=f,p):i},function(f,d){return r=f,o=d,h()}}function xs(){return hc()(Tn,Tn)}function pc(t,n,e,r){var o=Fn(t,n,e),i;switch(r=Hn(r??",f"),r.type){case"s":{var s=Math.max(Math.abs(t),Math.abs(n));return r.precision==null&&!isNaN(i=Xo(o,s))&&(r.precision=i),Er(r,s)}case"":case"e":case"g":case"p":case"r":{r.precision==null&&!isNaN(i=Vo(o,Math.max(Math.abs(t),Math.abs(n))))&&(r.precision=i-(r.type==="e"));break}case"f":case"%":{r.precision==null&&!isNaN(i=Bo(o))&&(r.precision=i-(r.type==="%")*2);break}}return Pr(r)}function dc(t){var n=t.domain;return t.ticks=function(e){var r=n();return io(r[0],r[r.length-1],e??10)},t.tickFormat=function(e,r){var o=n();return pc(o[0],o[o.length-1],e??10,r)},t.nice=function(e){e==null&&(e=10);var r=n(),o=0,i=r.length-1,s=r[o],a=r[i],c,l,h=10;for(a<s&&(l=s,s=a,a=l,l=o,o=i,i=l);h-- >0;){if(l=Se(s,a,e),l===c)return r[o]=s,r[i]=a,n(r);if(l>0)s=Math.floor(s/l)*l,a=Math.ceil(a/l)*l;else if(l<0)s=Math.ceil(s*l)/l,a=Math.floor(a*l)/l;else break;c=l}return t},t}function Xe(){var t=xs();return t.copy=function(){return vs(t,Xe())},ys.apply(t,arguments),dc(t)}function mc(t,n){t=t.slice();var e=0,r=t.length-1,o=t[e],i=t[r],s;return i<o&&(s=e,e=r,r=s,s=o,o=i,i=s),t[e]=n.floor(o),t[r]=n.ceil(i),t}function _c(t){return new Date(t)}function gc(t){return t instanceof Date?+t:Math.round(t)}function bs(t,n,e,r,o,i,s,a,c,l){var h=xs(),p=h.invert,f=h.domain,d=l(".%L"),_=l(":%S"),w=l("%I:%M"),y=l("%I %p"),g=l("%a %d"),v=l("%b %d"),M=l("%B"),T=l("%Y");function D(b){return(c(b)<b?d:a(b)<b?_:s(b)<b?w:i(b)<b?y:r(b)<b?o(b)<b?g:v:e(b)<b?M:T)(b)}return h.invert=function(b){return new Date(Math.round(p(b)))},h.domain=function(b){return arguments.length?f(Array.from(b,gc)):f().map(_c)},h.ticks=function(b){var E=f();return t(E[0],E[E.length-1],b??10)},h.tickFormat=function(b,E){return E==null?D:l(E)},h.nice=function(b){var E=f();return(!b||typeof b.range!="function")&&(b=n(E[0],E[E.length-1],b??10)),b?f(mc(E,b)):h},h.copy=function(){return vs(h,bs(t,n,e,r,o,i,s,a,c,l))},h}function ws(){return ys.apply(bs(Qo,Jo,mt,je,kn,wn,ze,We,Ot,Be).domain([Date.UTC(2e3,0,1),Date.UTC(2e3,0,2)]),arguments)}var Xn=Math.PI,Wr=2*Xn,en=1e-6,yc=Wr-en;function ks(t){this._+=t[0];for(let n=1,e=t.length;n<e;++n)this._+=arguments[n]+t[n]}function vc(t){let n=Math.floor(t);if(!(n>=0))throw new Error(`invalid digits: ${t}`);if(n>15)return ks;let e=10**n;return function(r){this._+=r[0];for(let o=1,i=r.length;o<i;++o)this._+=Math.round(arguments[o]*e)/e+r[o]}}function Ms(t,n,e,r){return t===e&&n===r}function xc(t){let n=Math.floor(t);if(!(n<=15))return Ms;let e=10**n,r=function(o){return Math.round(o*e)};return function(o,i,s,a){return r(o)===r(s)&&r(i)===r(a)}}var Sn=class{constructor(n){this._x0=this._y0=this._x1=this._y1=null,this._="",this._append=n==null?ks:vc(n),this._equal=n==null?Ms:xc(n)}moveTo(n,e){this._append`M${this._x0=this._x1=+n},${this._y0=this._y1=+e}`}closePath(){this._x1!==null&&(this._x1=this._x0,this._y1=this._y0,this._append`Z`)}lineTo(n,e){this._append`L${this._x1=+n},${this._y1=+e}`}quadraticCurveTo(n,e,r,o){this._append`Q${+n},${+e},${this._x1=+r},${this._y1=+o}`}bezierCurveTo(n,e,r,o,i,s){this._append`C${+n},${+e},${+r},${+o},${this._x1=+i},${this._y1=+s}`}arcTo(n,e,r,o,i){if(n=+n,e=+e,r=+r,o=+o,i=+i,i<0)throw new Error(`negative radius: ${i}`);let s=this._x1,a=this._y1,c=r-n,l=o-e,h=s-n,p=a-e,f=h*h+p*p;if(this._x1===null)this._append`M${this._x1=n},${this._y1=e}`;else if(f>en)if(!(Math.abs(p*c-l*h)>en)||!i)this._append`L${this._x1=n},${this._y1=e}`;else{let d=r-s,_=o-a,w=c*c+l*l,y=d*d+_*_,g=Math.sqrt(w),v=Math.sqrt(f),M=i*Math.tan((Xn-Math.acos((w+f-y)/(2*g*v)))/2),T=M/v,D=M/g;Math.abs(T-1)>en&&this._append`L${n+T*h},${e+T*p}`,this._append`A${i},${i},0,0,${+(p*d>h*_)},${this._x1=n+D*c},${this._y1=e+D*l}`}}arc(n,e,r,o,i,s){if(n=+n,e=+e,r=+r,s=!!s,r<0)throw new Error(`negative radius: ${r}`);let a=r*Math.cos(o),c=r*Math.sin(o),l=n+a,h=e+c,p=1^s,f=s?o-i:i-o;if(this._x1===null?this._append`M${l},${h}`:(Math.abs(this._x1-l)>en||Math.abs(this._y1-h)>en)&&this._append`L${l},${h}`,!!r){if(f<0&&(f=f%Wr+Wr),f>yc)this._append`A${r},${r},0,1,${p},${n-a},${e-c}A${r},${r},0,1,${p},${this._x1=l},${this._y1=h}`;else if(f>en){let d=n+r*Math.cos(i),_=e+r*Math.sin(i);if(f>=Xn&&this._equal(l,h,d,_)){f/=2;let w=o+f;this._append`A${r},${r},0,${+(f>=Xn)},${p},${n+r*Math.cos(w)},${e+r*Math.sin(w)}`}this._append`A${r},${r},0,${+(f>=Xn)},${p},${this._x1=d},${this._y1=_}`}}}rect(n,e,r,o){this._append`M${this._x0=this._x1=+n},${this._y0=this._y1=+e}h${r=+r}v${+o}h${-r}Z`}toString(){return this._}};function bc(){return new Sn}bc.prototype=Sn.prototype;function q(t){return function(){return t}}var wc=Math.cos;var jr=Math.sin,Cn=Math.sqrt,Ts=1e-12,Ve=Math.PI,Np=Ve/2,As=2*Ve;function Ps(t){let n=3;return t.digits=function(e){if(!arguments.length)return n;if(e==null)n=null;else{let r=Math.floor(e);if(!(r>=0))throw new RangeError(`invalid digits: ${e}`);n=r}return t},()=>new Sn(n)}var Ap=Array.prototype.slice;function Es(t){return typeof t=="object"&&"length"in t?t:Array.from(t)}function Rs(t){this._context=t}Rs.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._point=0},lineEnd:function(){(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line=1-this._line},point:function(t,n){switch(t=+t,n=+n,this._point){case 0:this._point=1,this._line?this._context.lineTo(t,n):this._context.moveTo(t,n);break;case 1:this._point=2;default:this._context.lineTo(t,n);break}}};function Xr(t){return new Rs(t)}function Ds(t){return t[0]}function Fs(t){return t[1]}function kc(t,n){var e=q(!0),r=null,o=Xr,i=null,s=Ps(a);t=typeof t=="function"?t:t===void 0?Ds:q(t),n=typeof n=="function"?n:n===void 0?Fs:q(n);function a(c){var l,h=(c=Es(c)).length,p,f=!1,d;for(r==null&&(i=o(d=s())),l=0;l<=h;++l)!(l<h&&e(p=c[l],l,c))===f&&((f=!f)?i.lineStart():i.lineEnd()),f&&i.point(+t(p,l,c),+n(p,l,c));if(d)return i=null,d+""||null}return a.x=function(c){return arguments.length?(t=typeof c=="function"?c:q(+c),a):t},a.y=function(c){return arguments.length?(n=typeof c=="function"?c:q(+c),a):n},a.defined=function(c){return arguments.length?(e=typeof c=="function"?c:q(!!c),a):e},a.curve=function(c){return arguments.length?(o=c,r!=null&&(i=o(r)),a):o},a.context=function(c){return arguments.length?(c==null?r=i=null:i=o(r=c),a):r},a}function Us(t,n,e){var r=null,o=q(!0),i=null,s=Xr,a=null,c=Ps(l);t=typeof t=="function"?t:t===void 0?Ds:q(+t),n=typeof n=="function"?n:q(n===void 0?0:+n),e=typeof e=="function"?e:e===void 0?Fs:q(+e);function l(p){var f,d,_,w=(p=Es(p)).length,y,g=!1,v,M=new Array(w),T=new Array(w);for(i==null&&(a=s(v=c())),f=0;f<=w;++f){if(!(f<w&&o(y=p[f],f,p))===g)if(g=!g)d=f,a.areaStart(),a.lineStart();else{for(a.lineEnd(),a.lineStart(),_=f-1;_>=d;--_)a.point(M[_],T[_]);a.lineEnd(),a.areaEnd()}g&&(M[f]=+t(y,f,p),T[f]=+n(y,f,p),a.point(r?+r(y,f,p):M[f],e?+e(y,f,p):T[f]))}if(v)return a=null,v+""||null}function h(){return kc().defined(o).curve(s).context(i)}return l.x=function(p){return arguments.length?(t=typeof p=="function"?p:q(+p),r=null,l):t},l.x0=function(p){return arguments.length?(t=typeof p=="function"?p:q(+p),l):t},l.x1=function(p){return arguments.length?(r=p==null?null:typeof p=="function"?p:q(+p),l):r},l.y=function(p){return arguments.length?(n=typeof p=="function"?p:q(+p),e=null,l):n},l.y0=function(p){return arguments.length?(n=typeof p=="function"?p:q(+p),l):n},l.y1=function(p){return arguments.length?(e=p==null?null:typeof p=="function"?p:q(+p),l):e},l.lineX0=l.lineY0=function(){return h().x(t).y(n)},l.lineY1=function(){return h().x(t).y(e)},l.lineX1=function(){return h().x(r).y(n)},l.defined=function(p){return arguments.length?(o=typeof p=="function"?p:q(!!p),l):o},l.curve=function(p){return arguments.length?(s=p,i!=null&&(a=s(i)),l):s},l.context=function(p){return arguments.length?(p==null?i=a=null:a=s(i=p),l):i},l}var Pp=Mc(Xr);function Os(t){this._curve=t}Os.prototype={areaStart:function(){this._curve.areaStart()},areaEnd:function(){this._curve.areaEnd()},lineStart:function(){this._curve.lineStart()},lineEnd:function(){this._curve.lineEnd()},point:function(t,n){this._curve.point(n*Math.sin(t),n*-Math.cos(t))}};function Mc(t){function n(e){return new Os(t(e))}return n._curve=t,n}var Ep=Cn(3);var Tc=Cn(1/3),Rp=Tc*2;var Ls=jr(Ve/10)/jr(7*Ve/10),Dp=jr(As/10)*Ls,Fp=-wc(As/10)*Ls;var Up=Cn(3);var Op=Cn(3);var Lp=Cn(3)/2,Sc=1/Cn(12),Ip=(Sc/2+1)*3;function Lt(){}function Ze(t,n,e){t._context.bezierCurveTo((2*t._x0+t._x1)/3,(2*t._y0+t._y1)/3,(t._x0+2*t._x1)/3,(t._y0+2*t._y1)/3,(t._x0+4*t._x1+n)/6,(t._y0+4*t._y1+e)/6)}function Vr(t){this._context=t}Vr.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._y0=this._y1=NaN,this._point=0},lineEnd:function(){switch(this._point){case 3:Ze(this,this._x1,this._y1);case 2:this._context.lineTo(this._x1,this._y1);break}(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line=1-this._line},point:function(t,n){switch(t=+t,n=+n,this._point){case 0:this._point=1,this._line?this._context.lineTo(t,n):this._context.moveTo(t,n);break;case 1:this._point=2;break;case 2:this._point=3,this._context.lineTo((5*this._x0+this._x1)/6,(5*this._y0+this._y1)/6);default:Ze(this,t,n);break}this._x0=this._x1,this._x1=t,this._y0=this._y1,this._y1=n}};function Cc(t){this._context=t}Cc.prototype={areaStart:Lt,areaEnd:Lt,lineStart:function(){this._x0=this._x1=this._x2=this._x3=this._x4=this._y0=this._y1=this._y2=this._y3=this._y4=NaN,this._point=0},lineEnd:function(){switch(this._point){case 1:{this._context.moveTo(this._x2,this._y2),this._context.closePath();break}case 2:{this._context.moveTo((this._x2+2*this._x3)/3,(this._y2+2*this._y3)/3),this._context.lineTo((this._x3+2*this._x2)/3,(this._y3+2*this._y2)/3),this._context.closePath();break}case 3:{this.point(this._x2,this._y2),this.point(this._x3,this._y3),this.point(this._x4,this._y4);break}}},point:function(t,n){switch(t=+t,n=+n,this._point){case 0:this._point=1,this._x2=t,this._y2=n;break;case 1:this._point=2,this._x3=t,this._y3=n;break;case 2:this._point=3,this._x4=t,this._y4=n,this._context.moveTo((this._x0+4*this._x1+t)/6,(this._y0+4*this._y1+n)/6);break;default:Ze(this,t,n);break}this._x0=this._x1,this._x1=t,this._y0=this._y1,this._y1=n}};function $c(t){this._context=t}$c.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._y0=this._y1=NaN,this._point=0},lineEnd:function(){(this._line||this._line!==0&&this._point===3)&&this._context.closePath(),this._line=1-this._line},point:function(t,n){switch(t=+t,n=+n,this._point){case 0:this._point=1;break;case 1:this._point=2;break;case 2:this._point=3;var e=(this._x0+4*this._x1+t)/6,r=(this._y0+4*this._y1+n)/6;this._line?this._context.lineTo(e,r):this._context.moveTo(e,r);break;case 3:this._point=4;default:Ze(this,t,n);break}this._x0=this._x1,this._x1=t,this._y0=this._y1,this._y1=n}};function Is(t,n){this._basis=new Vr(t),this._beta=n}Is.prototype={lineStart:function(){this._x=[],this._y=[],this._basis.lineStart()},lineEnd:function(){var t=this._x,n=this._y,e=t.length-1;if(e>0)for(var r=t[0],o=n[0],i=t[e]-r,s=n[e]-o,a=-1,c;++a<=e;)c=a/e,this._basis.point(this._beta*t[a]+(1-this._beta)*(r+c*i),this._beta*n[a]+(1-this._beta)*(o+c*s));this._x=this._y=null,this._basis.lineEnd()},point:function(t,n){this._x.push(+t),this._y.push(+n)}};var Hp=(function t(n){function e(r){return n===1?new Vr(r):new Is(r,n)}return e.beta=function(r){return t(+r)},e})(.85);function Ke(t,n,e){t._context.bezierCurveTo(t._x1+t._k*(t._x2-t._x0),t._y1+t._k*(t._y2-t._y0),t._x2+t._k*(t._x1-n),t._y2+t._k*(t._y1-e),t._x2,t._y2)}function Zr(t,n){this._context=t,this._k=(1-n)/6}Zr.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._x2=this._y0=this._y1=this._y2=NaN,this._point=0},lineEnd:function(){switch(this._point){case 2:this._context.lineTo(this._x2,this._y2);break;case 3:Ke(this,this._x1,this._y1);break}(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line=1-this._line},point:function(t,n){switch(t=+t,n=+n,this._point){case 0:this._point=1,this._line?this._context.lineTo(t,n):this._context.moveTo(t,n);break;case 1:this._point=2,this._x1=t,this._y1=n;break;case 2:this._point=3;default:Ke(this,t,n);break}this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=n}};var qp=(function t(n){function e(r){return new Zr(r,n)}return e.tension=function(r){return t(+r)},e})(0);function Kr(t,n){this._context=t,this._k=(1-n)/6}Kr.prototype={areaStart:Lt,areaEnd:Lt,lineStart:function(){this._x0=this._x1=this._x2=this._x3=this._x4=this._x5=this._y0=this._y1=this._y2=this._y3=this._y4=this._y5=NaN,this._point=0},lineEnd:function(){switch(this._point){case 1:{this._context.moveTo(this._x3,this._y3),this._context.closePath();break}case 2:{this._context.lineTo(this._x3,this._y3),this._context.closePath();break}case 3:{this.point(this._x3,this._y3),this.point(this._x4,this._y4),this.point(this._x5,this._y5);break}}},point:function(t,n){switch(t=+t,n=+n,this._point){case 0:this._point=1,this._x3=t,this._y3=n;break;case 1:this._point=2,this._context.moveTo(this._x4=t,this._y4=n);break;case 2:this._point=3,this._x5=t,this._y5=n;break;default:Ke(this,t,n);break}this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=n}};var Yp=(function t(n){function e(r){return new Kr(r,n)}return e.tension=function(r){return t(+r)},e})(0);function Gr(t,n){this._context=t,this._k=(1-n)/6}Gr.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._x2=this._y0=this._y1=this._y2=NaN,this._point=0},lineEnd:function(){(this._line||this._line!==0&&this._point===3)&&this._context.closePath(),this._line=1-this._line},point:function(t,n){switch(t=+t,n=+n,this._point){case 0:this._point=1;break;case 1:this._point=2;break;case 2:this._point=3,this._line?this._context.lineTo(this._x2,this._y2):this._context.moveTo(this._x2,this._y2);break;case 3:this._point=4;default:Ke(this,t,n);break}this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=n}};var Wp=(function t(n){function e(r){return new Gr(r,n)}return e.tension=function(r){return t(+r)},e})(0);function Qr(t,n,e){var r=t._x1,o=t._y1,i=t._x2,s=t._y2;if(t._l01_a>Ts){var a=2*t._l01_2a+3*t._l01_a*t._l12_a+t._l12_2a,c=3*t._l01_a*(t._l01_a+t._l12_a);r=(r*a-t._x0*t._l12_2a+t._x2*t._l01_2a)/c,o=(o*a-t._y0*t._l12_2a+t._y2*t._l01_2a)/c}if(t._l23_a>Ts){var l=2*t._l23_2a+3*t._l23_a*t._l12_a+t._l12_2a,h=3*t._l23_a*(t._l23_a+t._l12_a);i=(i*l+t._x1*t._l23_2a-n*t._l12_2a)/h,s=(s*l+t._y1*t._l23_2a-e*t._l12_2a)/h}t._context.bezierCurveTo(r,o,i,s,t._x2,t._y2)}function Hs(t,n){this._context=t,this._alpha=n}Hs.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._x2=this._y0=this._y1=this._y2=NaN,this._l01_a=this._l12_a=this._l23_a=this._l01_2a=this._l12_2a=this._l23_2a=this._point=0},lineEnd:function(){switch(this._point){case 2:this._context.lineTo(this._x2,this._y2);break;case 3:this.point(this._x2,this._y2);break}(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line=1-this._line},point:function(t,n){if(t=+t,n=+n,this._point){var e=this._x2-t,r=this._y2-n;this._l23_a=Math.sqrt(this._l23_2a=Math.pow(e*e+r*r,this._alpha))}switch(this._point){case 0:this._point=1,this._line?this._context.lineTo(t,n):this._context.moveTo(t,n);break;case 1:this._point=2;break;case 2:this._point=3;default:Qr(this,t,n);break}this._l01_a=this._l12_a,this._l12_a=this._l23_a,this._l01_2a=this._l12_2a,this._l12_2a=this._l23_2a,this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=n}};var zp=(function t(n){function e(r){return n?new Hs(r,n):new Zr(r,0)}return e.alpha=function(r){return t(+r)},e})(.5);function qs(t,n){this._context=t,this._alpha=n}qs.prototype={areaStart:Lt,areaEnd:Lt,lineStart:function(){this._x0=this._x1=this._x2=this._x3=this._x4=this._x5=this._y0=this._y1=this._y2=this._y3=this._y4=this._y5=NaN,this._l01_a=this._l12_a=this._l23_a=this._l01_2a=this._l12_2a=this._l23_2a=this._point=0},lineEnd:function(){switch(this._point){case 1:{this._context.moveTo(this._x3,this._y3),this._context.closePath();break}case 2:{this._context.lineTo(this._x3,this._y3),this._context.closePath();break}case 3:{this.point(this._x3,this._y3),this.point(this._x4,this._y4),this.point(this._x5,this._y5);break}}},point:function(t,n){if(t=+t,n=+n,this._point){var e=this._x2-t,r=this._y2-n;this._l23_a=Math.sqrt(this._l23_2a=Math.pow(e*e+r*r,this._alpha))}switch(this._point){case 0:this._point=1,this._x3=t,this._y3=n;break;case 1:this._point=2,this._context.moveTo(this._x4=t,this._y4=n);break;case 2:this._point=3,this._x5=t,this._y5=n;break;default:Qr(this,t,n);break}this._l01_a=this._l12_a,this._l12_a=this._l23_a,this._l01_2a=this._l12_2a,this._l12_2a=this._l23_2a,this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=n}};var jp=(function t(n){function e(r){return n?new qs(r,n):new Kr(r,0)}return e.alpha=function(r){return t(+r)},e})(.5);function Ys(t,n){this._context=t,this._alpha=n}Ys.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._x2=this._y0=this._y1=this._y2=NaN,this._l01_a=this._l12_a=this._l23_a=this._l01_2a=this._l12_2a=this._l23_2a=this._point=0},lineEnd:function(){(this._line||this._line!==0&&this._point===3)&&this._context.closePath(),this._line=1-this._line},point:function(t,n){if(t=+t,n=+n,this._point){var e=this._x2-t,r=this._y2-n;this._l23_a=Math.sqrt(this._l23_2a=Math.pow(e*e+r*r,this._alpha))}switch(this._point){case 0:this._point=1;break;case 1:this._point=2;break;case 2:this._point=3,this._line?this._context.lineTo(this._x2,this._y2):this._context.moveTo(this._x2,this._y2);break;case 3:this._point=4;default:Qr(this,t,n);break}this._l01_a=this._l12_a,this._l12_a=this._l23_a,this._l01_2a=this._l12_2a,this._l12_2a=this._l23_2a,this._x0=this._x1,this._x1=this._x2,this._x2=t,this._y0=this._y1,this._y1=this._y2,this._y2=n}};var Bp=(function t(n){function e(r){return n?new Ys(r,n):new Gr(r,0)}return e.alpha=function(r){return t(+r)},e})(.5);function Nc(t){this._context=t}Nc.prototype={areaStart:Lt,areaEnd:Lt,lineStart:function(){this._point=0},lineEnd:function(){this._point&&this._context.closePath()},point:function(t,n){t=+t,n=+n,this._point?this._context.lineTo(t,n):(this._point=1,this._context.moveTo(t,n))}};function Ss(t){return t<0?-1:1}function Cs(t,n,e){var r=t._x1-t._x0,o=n-t._x1,i=(t._y1-t._y0)/(r||o<0&&-0),s=(e-t._y1)/(o||r<0&&-0),a=(i*o+s*r)/(r+o);return(Ss(i)+Ss(s))*Math.min(Math.abs(i),Math.abs(s),.5*Math.abs(a))||0}function $s(t,n){var e=t._x1-t._x0;return e?(3*(t._y1-t._y0)/e-n)/2:n}function zr(t,n,e){var r=t._x0,o=t._y0,i=t._x1,s=t._y1,a=(i-r)/3;t._context.bezierCurveTo(r+a,o+a*n,i-a,s-a*e,i,s)}function Br(t){this._context=t}Br.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x0=this._x1=this._y0=this._y1=this._t0=NaN,this._point=0},lineEnd:function(){switch(this._point){case 2:this._context.lineTo(this._x1,this._y1);break;case 3:zr(this,this._t0,$s(this,this._t0));break}(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line=1-this._line},point:function(t,n){var e=NaN;if(t=+t,n=+n,!(t===this._x1&&n===this._y1)){switch(this._point){case 0:this._point=1,this._line?this._context.lineTo(t,n):this._context.moveTo(t,n);break;case 1:this._point=2;break;case 2:this._point=3,zr(this,$s(this,e=Cs(this,t,n)),e);break;default:zr(this,this._t0,e=Cs(this,t,n));break}this._x0=this._x1,this._x1=t,this._y0=this._y1,this._y1=n,this._t0=e}}};function Ac(t){this._context=new Ws(t)}(Ac.prototype=Object.create(Br.prototype)).point=function(t,n){Br.prototype.point.call(this,n,t)};function Ws(t){this._context=t}Ws.prototype={moveTo:function(t,n){this._context.moveTo(n,t)},closePath:function(){this._context.closePath()},lineTo:function(t,n){this._context.lineTo(n,t)},bezierCurveTo:function(t,n,e,r,o,i){this._context.bezierCurveTo(n,t,r,e,i,o)}};function Pc(t){this._context=t}Pc.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x=[],this._y=[]},lineEnd:function(){var t=this._x,n=this._y,e=t.length;if(e)if(this._line?this._context.lineTo(t[0],n[0]):this._context.moveTo(t[0],n[0]),e===2)this._context.lineTo(t[1],n[1]);else for(var r=Ns(t),o=Ns(n),i=0,s=1;s<e;++i,++s)this._context.bezierCurveTo(r[0][i],o[0][i],r[1][i],o[1][i],t[s],n[s]);(this._line||this._line!==0&&e===1)&&this._context.closePath(),this._line=1-this._line,this._x=this._y=null},point:function(t,n){this._x.push(+t),this._y.push(+n)}};function Ns(t){var n,e=t.length-1,r,o=new Array(e),i=new Array(e),s=new Array(e);for(o[0]=0,i[0]=2,s[0]=t[0]+2*t[1],n=1;n<e-1;++n)o[n]=1,i[n]=4,s[n]=4*t[n]+2*t[n+1];for(o[e-1]=2,i[e-1]=7,s[e-1]=8*t[e-1]+t[e],n=1;n<e;++n)r=o[n]/i[n-1],i[n]-=r,s[n]-=r*s[n-1];for(o[e-1]=s[e-1]/i[e-1],n=e-2;n>=0;--n)o[n]=(s[n]-o[n+1])/i[n];for(i[e-1]=(t[e]+o[e-1])/2,n=0;n<e-1;++n)i[n]=2*t[n+1]-o[n+1];return[o,i]}function zs(t,n){this._context=t,this._t=n}zs.prototype={areaStart:function(){this._line=0},areaEnd:function(){this._line=NaN},lineStart:function(){this._x=this._y=NaN,this._point=0},lineEnd:function(){0<this._t&&this._t<1&&this._point===2&&this._context.lineTo(this._x,this._y),(this._line||this._line!==0&&this._point===1)&&this._context.closePath(),this._line>=0&&(this._t=1-this._t,this._line=1-this._line)},point:function(t,n){switch(t=+t,n=+n,this._point){case 0:this._point=1,this._line?this._context.lineTo(t,n):this._context.moveTo(t,n);break;case 1:this._point=2;default:{if(this._t<=0)this._context.lineTo(this._x,n),this._context.lineTo(t,n);else{var e=this._x*(1-this._t)+t*this._t;this._context.lineTo(e,this._y),this._context.lineTo(e,n)}break}}this._x=t,this._y=n}};function js(t){return new zs(t,1)}var Bs=1e3,Vn=1e15,Jr=t=>t.reduce((n,e)=>n+e,0);function Ec(t,n){let e=t.filter((r,o)=>r.standings[n]!==t[o-1]?.standings[n]);return e.map((r,o)=>({standing:r.standings[n]??"",from:r.at_us,until:e[o+1]?.at_us??Vn}))}function Rc({site:t,timeline:n,from:e,until:r,end:o,lanes:i}){let s=Xe([e,r],[0,Bs]).clamp(!0),a=y=>s(Math.min(y,o)),c=(y,g)=>({left:`${a(y)/10}%`,width:`${(a(g)-a(y))/10}%`}),l=Math.max(1,Jr(t.phones.map(y=>y.count))),p=n.moments[0]?.standings.includes("absent")?n.moments.findIndex(y=>Jr(y.phones)>0):0,f=n.moments.at(-1),d=f?[...n.moments.slice(p),{...f,at_us:Vn}]:[],_=(y,g)=>100-100*Jr(y.phones.slice(0,g))/l,w=(y,g)=>Us().curve(js).x(v=>a(v.at_us)).y0(v=>_(v,y)).y1(g)(d)??"";return u(W,{children:[u("svg",{viewBox:`0 0 ${Bs} 100`,preserveAspectRatio:"none","aria-hidden":"true",children:[f?.phones.map((y,g)=>u("path",{fill:Dt(g),d:w(g,v=>_(v,g+1))},g)),u("path",{fill:"var(--fail)",d:w(1/0,()=>0)})]}),i&&t.processes.map((y,g)=>y.kind!=="recorder"&&u("div",{class:"lane",children:Ec(n.moments,g).map(v=>v.standing!=="absent"&&a(v.until)>a(v.from)&&u("i",{class:Rt(v.standing),style:c(v.from,v.until),title:`${y.name}: ${v.standing}`,children:a(v.until)-a(v.from)>40&&v.standing},v.from))},y.name)),n.faults.filter(y=>y.from_us<=r&&(y.until_us??Vn)>=e).map((y,g,v)=>u("div",{children:[u("div",{class:"band",style:c(y.from_us,y.until_us??Vn)}),u("b",{class:"flag",style:c(y.from_us,v[g+1]?.from_us??Vn),title:y.text,children:y.text})]},g))]})}function Ge({site:t,frame:n,playback:e,lanes:r,window:[o,i],seek:s}){let a=e.timeline.value,c=Math.min(e.head.value?.read_us??0,i),l=Math.min((i-o)/100,z/5),h=2**Math.floor(Math.log2(l)),p=tt(()=>u(Rc,{site:t,timeline:a,from:o,until:i,end:c,lanes:r}),[a,...[o,i,c].map(g=>Math.floor(g/h))]),f=e.at.value??n.at_us,d=g=>({left:`${100*(g-o)/(i-o)}%`}),_=n.wall_us-n.at_us,w=ws([(o+_)/1e3,(i+_)/1e3],[0,1]).ticks(r&&innerWidth>700?7:2),y=g=>{let v=g.currentTarget.getBoundingClientRect();g.type==="pointerdown"&&g.currentTarget.setPointerCapture(g.pointerId),g.currentTarget.hasPointerCapture(g.pointerId)&&s(Xe([v.left,v.right],[o,i]).clamp(!0)(g.clientX))};return u("div",{class:"chart",children:[u("div",{class:"names",children:[u("span",{children:"phones"}),r&&t.processes.map((g,v)=>g.kind!=="recorder"&&u("span",{children:[g.name,u("i",{style:{background:g.kind==="node"?Dt(v):void 0}})]},g.name))]}),u("div",{class:"plot",role:"slider",tabIndex:0,"aria-label":"Time","aria-valuemin":o,"aria-valuemax":i,"aria-valuenow":f,"aria-valuetext":ht(n,f,3),onPointerDown:y,onPointerMove:y,children:[p,f>=o&&f<=i&&u("div",{class:"cursor",style:d(f)}),u("div",{class:"ticks",children:w.map(g=>u("time",{style:d(+g*1e3-_),children:ht(n,+g*1e3-_,i-o<6*z?1:0)},+g))})]})]})}var ti=()=>lt(`${dr.value}`,()=>gt("runs")),Zn=t=>t.replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d).*/,"$1-$2-$3 $4:$5:$6");function Dc({watch:t}){let{value:n,error:e}=lt("",()=>nt("scenario","list")),r=o=>!o.includes("local")&&!J.value?.cuts&&"this needs rehome up --backend netns";return u("section",{children:[u("h2",{children:["Start one ",u("small",{children:"in the running cluster"})]}),(yt()||e)&&u("p",{class:"soft",children:["Nothing can be started here: ",yt()||e,"."]}),u("table",{children:u("tbody",{children:[u("tr",{children:[u("td",{children:"Chaos: random faults for one minute"}),u("td",{children:u(et,{label:"Run",words:["chaos","--here","--duration","1m"],before:t})})]}),n?.scenarios.map(o=>u("tr",{children:[u("td",{children:o.title}),u("td",{children:u(et,{label:"Run",words:["scenario","run",o.name,"--here"],lacks:r(o.backends),before:t})})]},o.name))]})})]})}function Xs({watch:t}){let{value:n,error:e}=ti(),[r,o]=Pt([]),i=s=>o(r.includes(s)?r.filter(a=>a!==s):[...r.slice(-1),s]);return u("div",{class:"halves",children:[u("section",{children:[u("h2",{children:["Recorded runs"," ",r.length===2?u("a",{href:ut({view:"compare",run:r[0],other:r[1]}),children:"Compare these two"}):u("small",{children:"tick two to compare them"})]}),u("p",{class:"soft",children:e??(n?.total===0&&"There are none yet. A scenario, chaos and rehome down each leave one.")}),u("table",{class:"runs",children:u("tbody",{children:n?.runs.map(s=>u("tr",{children:[u("td",{children:u("input",{type:"checkbox","aria-label":`Compare ${s.run}`,checked:r.includes(s.run),onChange:()=>i(s.run)})}),u("td",{children:[u("span",{class:`pill ${s.verdict??"neutral"}`,children:s.verdict??"no verdict"})," ",u("a",{href:ut({run:s.run}),children:u("b",{children:s.scenario||(s.verdict?"by hand":s.run)})})," ",s.site&&`on ${s.site}`," ",u("small",{children:Zn(s.run)}),u("br",{}),u("small",{children:s.summary})]}),u("td",{children:s.verdict&&u("a",{href:we("report",{run:s.run}),target:"_blank",rel:"noreferrer",children:"report"})})]},s.run))})}),n&&n.total>n.runs.length&&u("p",{class:"soft",children:["These are the newest ",n.runs.length," of ",n.total,"."]})]}),u(Dc,{watch:t})]})}var Fc={detect_ms:"noticed",last_rehome_ms:"idle phones moved",elect_ms:"new leader",pg_active_ms:"PG active"},Kn=t=>t.fault.value?.from_us??t.head.value?.begin_us??0;function Uc({playback:t,lead:n,run:e}){let[r,o]=[t.site.value,t.frame.value];if(!r||!o)return u("section",{children:t.trouble.value});let i=Kn(t)-Kn(n),s=o.at_us-Kn(t),[a,c]=n.window.value,l=p=>n.pauseAt(p-i),h=Object.entries(Fc).flatMap(([p,f])=>{let d=e?.timings?.[p];return typeof d=="number"?`${f} ${V(d*1e3)}`:[]});return u("section",{children:[u("h2",{children:[e?.scenario||r.name," ",u("span",{class:`pill ${e?.verdict}`,children:e?.verdict}),u("small",{children:[V(Math.abs(s))," ",s<0?"before":"after"," ",t.fault.value?"the fault":"the start"]})]}),u("p",{class:"soft",children:[Zn(t.run??""),...h].join(" \xB7 ")}),u(Ge,{site:r,frame:o,playback:t,lanes:!1,window:[a+i,c+i],seek:l}),u("div",{class:"both",children:[u(ke,{site:r,frame:o}),u(hn,{items:o.news,frame:o,seek:l})]})]})}function Vs({playback:t,other:n}){let e=Me(n),r=ti().value?.runs,o=Kn(t),i=(t.at.value??t.head.value?.at_us??0)-o+Kn(e);return _t(()=>{t.pauseAt(o),t.zoom((t.site.value?.profile==="lab"?10:300)*z)},[o]),_t(()=>e.seek(i),[i,e.head.value]),u("div",{class:"halves even",children:[t,e].map((s,a)=>u(Uc,{playback:s,lead:t,run:r?.find(c=>c.run===s.run)},a))})}var Oc=14,Lc={applied:"A",committed:"C",stored:"S",missing:"",absent:""};function Ic(t,n,e){return n<=t.applied?"applied":n<=(t.committed??0)?"committed":n<=(t.stored??0)?"stored":n<=e?"missing":"absent"}function Hc({log:t,index:n,commit:e}){let r=Ic(t,n,e),o=r==="missing"&&t.stored===null;return u("i",{class:r,title:`entry ${n}: ${o?"not applied":r}`,children:Lc[r]})}function qc({p:t,log:n,indexes:e,commit:r}){let o=rt(t.standing)||n.member==="spare"?t.standing:n.state,i=n.member==="spare"?0:r-n.applied,s=[`term ${n.term}`,n.member==="standby"&&"no vote",n.state==="follower"&&n.served!=="unknown"&&n.served,n.snapshot>0&&`snapshot at ${n.snapshot}`];return u("tr",{children:[u("td",{children:[u("b",{children:t.name})," ",u("span",{class:`pill ${Rt(o)}`,children:o}),u("br",{}),u("small",{children:s.filter(Boolean).join(" \xB7 ")})]}),u("td",{children:u("div",{class:"entries",children:e.map(a=>u(Hc,{log:n,index:a,commit:r},a))})}),[n.stored,n.committed,n.applied].map((a,c)=>u("td",{class:"n",children:a??"\u2013"},c)),u("td",{class:"n",children:i>0?u("span",{class:"pill inconclusive",children:ct(i)}):"\u2013"})]})}function Zs({frame:t,playback:n}){let e=t.processes.flatMap(c=>c.raft??[]),r=Math.max(...e.map(c=>c.committed??c.applied)),o=Math.max(0,r,...e.map(c=>c.stored??0)),i=Math.min(Oc,o),s=Array.from({length:i},(c,l)=>o-i+1+l),a=e.every(c=>c.stored===null);return u("div",{class:"halves",children:[u("section",{children:[u("h2",{children:["Terms ",u("small",{children:"the latest that had a leader"})]}),u("div",{class:"terms",children:t.terms.map(c=>u("button",{type:"button",onClick:()=>n.pauseAt(c.at_us),children:["term ",c.term,": ",u("b",{children:c.leader}),u("br",{}),u("small",{children:ht(t,c.at_us,3)})]},c.term))}),u("h2",{children:["The log ",u("small",{children:"registrations, in the same order on every node"})]}),u("div",{class:"scroll",children:u("table",{class:"log",children:[u("thead",{children:u("tr",{children:[u("th",{children:"Node"}),u("th",{children:i>1?`Entries ${s[0]} to ${o}`:"Entries"}),["Stored","Commit","Applied","Trails"].map(c=>u("th",{class:"n",children:c},c))]})}),u("tbody",{children:t.processes.map(c=>c.raft&&u(qc,{p:c,log:c.raft,indexes:s,commit:r},c.name))})]})}),u("p",{class:"key entries",children:[u("span",{children:[u("i",{class:"stored",children:"S"})," stored on this disk"]}),u("span",{children:[u("i",{class:"committed",children:"C"})," committed: no later leader can replace it"]}),u("span",{children:[u("i",{class:"applied",children:"A"})," applied to the registry"]}),u("span",{children:[u("i",{class:"missing"})," ",a?"not applied here":"committed, but missing here"]})]}),a&&u("p",{class:"soft",children:"This run recorded only the registrations that each node applied."})]}),u("section",{children:[u("h2",{children:"Votes and catch-ups"}),u(hn,{items:t.raft_news,frame:t,seek:n.pauseAt})]})]})}var Ks=`/* On top of the style of reports (cluster/page/page_style.c), which has the colours, tables and pills. */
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
h2 button {
  font-size: 12px;
  font-weight: 400;
}
h2 button {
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

/* Raft, runs and calls. */
.terms {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
}
.terms > :last-child {
  border-color: var(--pass);
  background: var(--pass-bg);
}
.log td {
  vertical-align: middle;
  white-space: nowrap;
}
.log :is(td, th).n {
  padding-right: 8px;
}
.entries i {
  display: inline-block;
  width: 19px;
  height: 24px;
  margin-right: 2px;
  border: 1px solid var(--n0);
  border-radius: 4px;
  font: 600 10px / 22px system-ui;
  text-align: center;
  vertical-align: middle;
}
.entries .applied {
  background: var(--n0);
  color: var(--card);
}
.entries .committed {
  border-color: var(--pass);
  background: var(--pass-bg);
  color: var(--pass);
}
.entries .stored {
  border-color: var(--dim);
  background: var(--dim-bg);
  color: var(--dim);
}
.entries .absent {
  visibility: hidden;
}
.entries .missing {
  border: 1px dashed var(--soft);
  opacity: 0.6;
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
    padding-inline: 9px;
  }
  .where {
    flex-basis: 100%;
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
  }
  .moment {
    flex-basis: calc(100% - 170px);
    overflow: hidden;
    white-space: nowrap;
    text-overflow: ellipsis;
  }
}
`;var Wc={"whole run":0,"1 h":3600,"5 min":300,"1 min":60,"10 s":10,"1 s":1},zc=[.01,.05,.25,1,10];function Qe(t,n){let{faults:e}=t.timeline.value,r=n?e.find(o=>o.from_us>t.now):e.findLast(o=>o.from_us<t.now);r&&t.pauseAt(r.from_us)}function Qs(t){let{faults:n}=t.timeline.value,e=n.findLast(r=>r.from_us<=t.now)??n[0];e&&t.replay(e)}function Gs(t,n){let[e,r]=t.window.value;t.pauseAt(t.now+n*(r-e)/100)}var ni={" ":["Space","pause or play",t=>t.toggle()],ArrowLeft:["\u2190","a step back",t=>Gs(t,-1)],ArrowRight:["\u2192","a step on",t=>Gs(t,1)],p:["p","to the previous fault",t=>Qe(t,!1)],n:["n","to the next fault",t=>Qe(t,!0)],r:["r","replay the last fault slowly",Qs],l:["l","back to live, or to the end of a run",t=>t.follow()]};function Js({playback:t,...n}){let{frame:e}=n,r=t.at.value===null&&!t.run,o=t.timeline.value.faults.length===0,i=t.run?`${V(e.at_us-e.begin_us)} into the run`:`${V((t.head.value?.at_us??0)-e.at_us)} ago`;return u("footer",{children:[u("div",{class:"controls",children:[u("button",{type:"button",class:"play",onClick:()=>t.toggle(),children:r||t.playing.value?"Pause":"Play"}),u("button",{type:"button","aria-pressed":r,onClick:()=>t.follow(),children:t.run?"End":"\u25CF Live"}),u("span",{class:"moment",children:[u("b",{children:ht(e,e.at_us,r?0:3)})," UTC",r?" \xB7 drag the bar to wind back":`, ${i}`]}),u("button",{type:"button",disabled:o,"aria-label":"Previous fault",onClick:()=>Qe(t,!1),children:"\u2039"}),u("button",{type:"button",disabled:o,onClick:()=>Qs(t),children:"Replay the fault"}),u("button",{type:"button",disabled:o,"aria-label":"Next fault",onClick:()=>Qe(t,!0),children:"\u203A"}),u("select",{"aria-label":"Speed",value:t.speed.value,onChange:s=>{t.speed.value=+s.currentTarget.value},children:zc.map(s=>u("option",{value:s,children:[s,"\xD7"]},s))}),u("select",{"aria-label":"Width of the time bar",value:t.span.value/z,onChange:s=>t.zoom(+s.currentTarget.value*z),children:Object.entries(Wc).map(([s,a])=>u("option",{value:a,children:s},s))})]}),u(Ge,{...n,playback:t,lanes:!0,window:t.window.value,seek:t.pauseAt})]})}var ta={cluster:"Cluster",raft:"Raft",runs:"Runs",calls:"Calls"},na=()=>document.querySelector("dialog")?.showModal();function jc(t,n){let e=t.target.closest(t.key===" "?"button, input, select, summary":"select"),r=Object.keys(ta)[Number(t.key)-1],o=ni[t.key]?.[2];e||t.ctrlKey||t.metaKey||t.altKey||(r&&(location.hash=ut({view:r,run:Q.value.run})),t.key==="?"&&na(),t.key==="Escape"&&(Xt.value=""),o&&n&&(t.preventDefault(),o(n)))}function Bc(){let t=[["1 to 4","the views"],["Tab, Enter","choose a server or a button"],["Esc","close"],...Object.values(ni)];return u("dialog",{children:[u("h2",{children:["Keys"," ",u("button",{type:"button","aria-label":"Close the help",onClick:n=>n.currentTarget.closest("dialog")?.close(),children:"\u2715"})]}),u("table",{children:u("tbody",{children:t.map(([n,e])=>u("tr",{children:[u("td",{children:u("b",{children:n})}),u("td",{children:e})]},n))})})]})}function Xc({playback:t}){let n=t.head.value,e=t.refusal.value&&`This page gets no updates: ${t.refusal.value}.`||t.trouble.value||n?.stale&&`The page is behind: ${n.stale}.`||n?.events_missing&&`The recording has a gap: ${ft(n.events_missing,"event")} missing.`||n?.faults_left_out&&"There were too many faults at once; `rehome faults` lists them all.";return e?u("p",{class:"notice inconclusive",role:"alert",children:e}):null}function Vc({playback:t,view:n}){let[e,r]=[t?.site.value,t?.frame.value],o=t&&e&&r&&{playback:t,site:e,frame:r},{other:i}=Q.value,s=tt(()=>u(Xs,{watch:()=>{t?.follow(),location.hash=""}}),[t]),a={raft:Zs,calls:zi}[n]??Ji;return u(W,{children:[u("main",{children:n==="runs"?s:o&&(i?u(Vs,{playback:t,other:i}):u(a,{...o}))}),o&&u(Js,{...o})]})}function Zc(){let{run:t}=Q.value,n=Me(t,!!(t??J.value?.cluster)),e=n?Q.value.view??"cluster":"runs",r=n?.site.value?.name;return _t(()=>{document.title=r?`${r} \xB7 rehome`:"rehome",document.onkeydown=o=>jc(o,n)},[r,n]),u(W,{children:[u("header",{children:[u("img",{src:"icon.svg",alt:""}),u("b",{children:"rehome"}),u("nav",{children:Object.entries(ta).map(([o,i])=>(n||o==="runs")&&u("a",{href:ut({view:o,run:t}),"aria-current":o===e,children:i},o))}),u("span",{class:"where",children:[r&&u(W,{children:["site ",u("b",{children:r})]}),t&&`, recorded ${Zn(t)} `,t&&J.value?.cluster&&u("a",{href:ut({}),children:"back to the running cluster"})]}),u("button",{type:"button","aria-label":"Keys",onClick:na,children:"?"})]}),n&&u(Xc,{playback:n}),u(Li,{}),u(Vc,{playback:n,view:e},t),u(Bc,{})]})}var ea=new CSSStyleSheet;ea.replaceSync(Ks);document.adoptedStyleSheets=[ea];gt("session").then(t=>{J.value=t,ur(u(Zc,{}),document.body)},t=>ur(u("p",{class:"notice fail",role:"alert",children:["The page cannot be shown: ",Bt(t),"."]}),document.body));})();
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
