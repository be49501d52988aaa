namespace Broadsheet.Social.Posts;

/// <summary>A request that may have made a post. It is stored before it is sent.</summary>
internal sealed record PostAttempt(DateTimeOffset Started, PostFingerprint? Shown) : ExtensibleRecord;
