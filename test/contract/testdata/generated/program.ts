// An app's first day with a client by openapi-typescript: an account, a thread, an edit that comes too late, a limit, a rule's upload.
import {readFile} from "node:fs/promises";
import createClient from "openapi-fetch";
import type {paths} from "./api";

const [baseUrl, operator, password, module] = process.argv.slice(2);
const api = createClient<paths>({baseUrl});
const bearer = (token: string) => ({Authorization: `Bearer ${token}`});

const account = {email: "tess@example.org", password, name: "Tess", tokens: true};
const signed = await api.POST("/api/users/signup", {body: account});
if (!signed.data || !("tokens" in signed.data) || !signed.data.tokens) throw signed.error;
const token = await api.POST("/api/token", {body: {refreshToken: signed.data.tokens.refreshToken}});
if (!token.data) throw token.error;
const headers = bearer(token.data.accessToken);

const post = await api.POST("/api/posts", {headers, body: {title: "Hello", body: "From a generated client."}});
if (!post.data) throw post.error;
const thread = {post: post.data.id};
let Position: string | undefined; // lists follow writes; with it they wait for the last one
for (const text of ["One", "Two"]) {
	const made = await api.POST("/api/posts/{post}/comments", {headers, params: {path: thread}, body: {text}});
	Position = made.response.headers.get("Position") ?? undefined;
}
const page = (cursor?: string) =>
	api.GET("/api/posts/{post}/comments", {headers, params: {path: thread, header: {Position}, query: {limit: 1, cursor}}});
const first = await page(), second = await page(first.data?.next);
if (!second.data) throw second.error;

const {id, version} = second.data.items[0];
const edit = (text: string) => api.PATCH("/api/posts/{post}/comments/{comment}", {
	headers, body: {text}, params: {path: {...thread, comment: id}, header: {"If-Match": `"${version}"`}},
});
const edited = await edit("Three"), late = await edit("Four");
const another = await api.POST("/api/users/signup", {body: {...account, email: "tom@example.org"}});
const wait = Number(another.response.headers.get("Retry-After"));

const trusted = await api.POST("/api/token", {body: {email: operator, password}});
if (!trusted.data) throw trusted.error;
const bytes = await readFile(module);
const uploaded = await api.POST("/api/plugins/{name}/versions", {
	headers: {...bearer(trusted.data.accessToken), "Content-Type": "application/wasm"},
	params: {path: {name: "scores"}}, body: "", bodySerializer: () => bytes,
});
console.log(second.data.items[0].text !== first.data?.items[0].text, edited.data?.text, late.response.status, late.error?.code,
	another.response.status, another.error?.code, wait > 0, uploaded.data?.state);
