using System.Text.Json.Serialization;

namespace Broadsheet.Newsroom.Drafts.Api;

/// <summary>The new state of a comment on a draft.</summary>
/// <param name="IsResolved">True marks it as dealt with, and false opens it again.</param>
internal sealed record Resolution([property: JsonRequired] bool IsResolved);
