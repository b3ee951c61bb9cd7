// The parts of the API's responses that the widget reads. See api/embed.go.

interface Author {
  id: string;
  name: string;
  handle?: string;
  moderator?: boolean;
  guest?: boolean;
}

interface AttachmentRef {
  id: string;
  alt?: string;
}

interface Attachment extends AttachmentRef {
  width: number;
  height: number;
  url: string;
  thumbnailUrl: string;
  animated?: boolean;
}

interface CommentData {
  id: string;
  postId: string;
  parentId?: string;
  author: Author;
  text: string;
  format?: string;
  images?: Attachment[];
  status: "pending" | "approved" | "held" | "rejected";
  premoderated?: boolean;
  reason?: string;
  createdAt: string;
  editedAt?: string;
  editedByModerator?: boolean;
  version?: number;
  likes: number;
  liked?: boolean;
}

interface MoreReplies {
  count?: number;
  cursor: string;
}

interface Row {
  depth: number;
  comment?: CommentData;
  placeholder?: {id: string};
  more?: MoreReplies;
  html?: string;
  avatar?: string;
  muted?: boolean;
  byOwner?: boolean;
  readUpTo?: string;
  appeal?: "available" | "open" | "closed";
  helpline?: string;
  message?: string;
  messageHtml?: string;
  reasonHtml?: string;
}

type CommentRow = Row & {comment: CommentData};

interface ThreadData {
  thread?: {id: string; url: string; commentCount: number};
  mergedPosts?: {post: {title: string; author: Author; images?: Attachment[]}; html: string}[];
  rows: Row[];
  sort: string;
  branchId?: string;
  previous?: string;
  next?: string;
  closed?: string;
  viewer?: {author: Author; avatar: string; suspended?: boolean; canUpload?: boolean; sanctionUrl?: string;
    canLike?: boolean; confirmUrl?: string; waiting?: number; queueUrl?: string};
  siteName: string;
  guests?: string;
  askEmail?: boolean;
  checkDrafts?: boolean;
  palette?: {fill: string; lightText: string; darkText: string};
  language: string;
  strings?: Record<string, string>;
  reportReasons?: string[];
}

interface Page {
  url: string;
  canonical: string;
  key: string;
}

/** Query parameters. Empty values are left out. */
type Params = Record<string, string | null | undefined>;

interface ServerEvent {
  type: string;
  id?: string;
  likes?: number;
}

/** The minified style sheet, which build.mjs inserts. */
declare const STYLES: string;
/** Strings by language, which the server inserts (script.go). English is complete. */
declare const BUILTIN_STRINGS: Record<string, Record<string, string>>;

interface DraftNote {
  action: string;
  html: string;
}
