import {RequestError, request, statusOf, urlOf} from "./http.js";

/** @typedef {import("./http.js").Options} Options */

/** How long reads wait for the reader's last write, in milliseconds. */
const positionLifetime = 10_000;

const uploadTimeout = 180_000;

/** @param {CommentData} comment */
const pathOf = (comment) => `/api/posts/${comment.postId}/comments/${comment.id}`;

/** @param {CommentData} comment */
const ifMatch = (comment) => ({"If-Match": comment.version ? `"${comment.version}"` : "*"});

/** The requests for one page's thread. */
export class API {
  #lastWrite = {position: "", at: 0};

  /**
   * @param {import("./session.js").Session} session
   * @param {Page} page
   * @param {string} language of the host page
   */
  constructor(session, page, language) {
    this.session = session;
    this.page = page;
    this.language = language;
  }

  /**
   * Reads a page of comments. The token travels in a form body, which avoids a CORS preflight.
   * @param {Params} params
   * @param {{anonymous?: boolean, position?: string}} options `position` is the ID of an event to wait for
   * @returns {Promise<ThreadData>}
   */
  async read(params, {anonymous, position} = {}) {
    const url = urlOf("/api/embed/thread", {space: this.session.space, lang: this.language, ...this.page, ...params});
    const written = Date.now() - this.#lastWrite.at < positionLifetime ? this.#lastWrite.position : "";
    const headers = {Position: position || written};
    /** @param {string} [token] */
    const send = (token) =>
      request(url, token ? {method: "POST", headers, body: new URLSearchParams({access_token: token})} : {headers});
    return (await (anonymous ? send() : this.#withToken(send))).json();
  }

  /**
   * @param {string} post
   * @param {AbortSignal} signal
   */
  events(post, signal) {
    return this.#send(urlOf("/api/events", {post}), {signal});
  }

  /**
   * @param {{text: string, parentId?: string, title: string, email?: string, images?: AttachmentRef[]}} comment
   * @param {string} key makes a retry safe
   * @returns {Promise<CommentData>}
   */
  create(comment, key) {
    const json = {...this.page, ...comment, format: "markdown"};
    const url = urlOf("/api/embed/comments", {space: this.session.space});
    return this.#write(url, {method: "POST", json, headers: {"Idempotency-Key": key}});
  }

  /**
   * @param {object} draft
   * @returns {Promise<DraftNote[]>}
   */
  async check(draft) {
    const json = {...this.page, ...draft, format: "markdown"};
    const url = urlOf("/api/drafts/check", {space: this.session.space});
    return (await (await this.#send(url, {method: "POST", json})).json()).notes;
  }

  /**
   * @param {string} text Markdown
   * @returns {Promise<string>} HTML
   */
  async preview(text) {
    const url = urlOf("/api/embed/preview", {space: this.session.space});
    return (await (await this.#send(url, {method: "POST", json: {text}})).json()).html;
  }

  /**
   * @param {CommentData} comment
   * @param {{text: string, images?: AttachmentRef[]}} json
   */
  edit(comment, json) {
    return this.#write(urlOf(pathOf(comment)), {method: "PATCH", json, headers: ifMatch(comment)});
  }

  /**
   * @param {Blob} body
   * @returns {Promise<Attachment>}
   */
  async upload(body) {
    const options = {method: "POST", body, headers: {"Content-Type": "application/octet-stream"},
      signal: AbortSignal.timeout(uploadTimeout)};
    return (await this.#send(urlOf("/api/images", {space: this.session.space}), options)).json();
  }

  /**
   * Returns new signed URLs for an image.
   * @param {string} id
   * @returns {Promise<Attachment>}
   */
  async signImage(id) {
    return (await this.#send(urlOf(`/api/images/${id}`), {})).json();
  }

  /** @param {CommentData} comment */
  delete(comment) {
    return this.#write(urlOf(pathOf(comment)), {method: "DELETE", headers: {"If-Match": "*"}});
  }

  /**
   * @param {CommentData} comment
   * @param {boolean} liked
   * @returns {Promise<{likes: number, liked?: boolean}>}
   */
  like(comment, liked) {
    return this.#write(urlOf(`${pathOf(comment)}/like`), {method: liked ? "PUT" : "DELETE"});
  }

  /**
   * @param {string} post
   * @param {{upTo: string, commentIds: string[]}} json
   */
  markRead(post, json) {
    return this.#send(urlOf(`/api/feed/${post}/read`), {method: "POST", json});
  }

  /**
   * @param {"report" | "appeal"} kind
   * @param {CommentData} comment
   * @param {string} text
   */
  openTicket(kind, comment, text) {
    const json = {kind, postId: comment.postId, commentId: comment.id, text};
    return this.#write(urlOf("/api/tickets"), {method: "POST", json});
  }

  /**
   * @param {URL} url
   * @param {Options} options
   */
  async #write(url, options) {
    const response = await this.#send(url, options);
    this.#lastWrite = {position: response.headers.get("Position") ?? "", at: Date.now()};
    return response.status === 204 ? undefined : response.json();
  }

  /**
   * @param {URL} url
   * @param {Options} options
   */
  #send(url, options) {
    url.searchParams.set("lang", this.language);
    return this.#withToken((token) =>
      request(url, {...options, headers: {...options.headers, Authorization: token && `Bearer ${token}`}}));
  }

  /**
   * Sends a request with the access token. If the server refuses the token, it tries once more: with a new token if
   * the old one has expired, and otherwise as a visitor.
   * @param {(token?: string) => Promise<Response>} send
   */
  async #withToken(send) {
    const token = await this.session.accessToken();
    try {
      return await send(token);
    } catch (error) {
      if (!token || statusOf(error) !== 401) throw error;
      if (!(error instanceof RequestError && error.code === "token_expired")) this.session.forget(token);
      return send(await this.session.accessToken(token));
    }
  }
}
