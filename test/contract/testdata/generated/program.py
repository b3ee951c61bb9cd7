"""An app's first day with a client by openapi-python-client: an account, a thread, an edit that comes too late, a limit, a rule's upload."""

import sys

from ticketing import AuthenticatedClient, Client
from ticketing.api.account import sign_up
from ticketing.api.comments import create_comment, edit_comment, list_comments
from ticketing.api.plugins import upload_plugin
from ticketing.api.posts import create_post
from ticketing.api.tokens import create_token
from ticketing.models import CommentEdit, NewAccount, NewComment, NewPost, TokenRequest
from ticketing.types import File

url, operator, password, module = sys.argv[1:]
anybody = Client(base_url=url)

signed = sign_up.sync(client=anybody, body=NewAccount(email="pia@example.org", password=password, name="Pia", tokens=True))
token = create_token.sync(client=anybody, body=TokenRequest(refresh_token=signed.tokens.refresh_token))
me = AuthenticatedClient(base_url=url, token=token.access_token)

post = create_post.sync(client=me, body=NewPost(title="Hello", body="From a generated client."))
for text in "One", "Two":
    made = create_comment.sync_detailed(post.id, client=me, body=NewComment(text=text))
# Lists follow writes; with its position they wait for the last one.
first = list_comments.sync(post.id, client=me, limit=1, position=made.headers["Position"])
[comment] = list_comments.sync(post.id, client=me, limit=1, cursor=first.next_).items

read = f'"{comment.version}"'
edited = edit_comment.sync(post.id, comment.id, client=me, body=CommentEdit(text="Three"), if_match=read)
late = edit_comment.sync(post.id, comment.id, client=me, body=CommentEdit(text="Four"), if_match=read)
another = sign_up.sync_detailed(client=anybody, body=NewAccount(email="pat@example.org", password=password))
wait = int(another.headers["Retry-After"])

trusted = create_token.sync(client=anybody, body=TokenRequest(email=operator, password=password))
with open(module, "rb") as file:
    uploaded = upload_plugin.sync(
        "scores", client=AuthenticatedClient(base_url=url, token=trusted.access_token), body=File(payload=file)
    )
print(
    str(comment.text != first.items[0].text).lower(),
    edited.text,
    late.status,
    late.code,
    another.parsed.status,
    another.parsed.code,
    str(wait > 0).lower(),
    uploaded.state,
)
