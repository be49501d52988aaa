using Broadsheet.Site.Comments;

namespace Broadsheet.Clients.Comments;

/// <summary>The new state of a thread. Opening it again restarts the days until it closes.</summary>
public sealed record ThreadChange(ThreadMode? Mode);
