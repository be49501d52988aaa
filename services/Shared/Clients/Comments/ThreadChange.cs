using Broadsheet.Contracts;
using Broadsheet.Site.Comments;

namespace Broadsheet.Clients.Comments;

/// <summary>The new state of a thread. Opening it again restarts the days until it closes.</summary>
/// <param name="Mode">Decides whether readers can write and read the article's comments from now on.</param>
[SentBack(typeof(ThreadDetails))]
public sealed record ThreadChange(ThreadMode? Mode);
