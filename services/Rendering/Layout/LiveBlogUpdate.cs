using Broadsheet.Contracts;

namespace Broadsheet.Rendering.Layout;

/// <summary>The state of a running live blog, for its card.</summary>
/// <param name="Time">Time of its last change.</param>
/// <param name="Posts">Its last key events or posts, the newest first.</param>
internal sealed record LiveBlogUpdate(DateTimeOffset Time, IReadOnlyList<LivePost> Posts);
