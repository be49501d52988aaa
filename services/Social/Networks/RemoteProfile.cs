namespace Broadsheet.Social.Networks;

/// <summary>An account as its network describes it.</summary>
/// <param name="Id">Its id there, which outlasts a new name.</param>
/// <param name="Name">Its handle.</param>
/// <param name="Url">Its public page.</param>
/// <param name="MaxLength">The longest post, in the network's own unit.</param>
internal sealed record RemoteProfile(string Id, string Name, string Url, int MaxLength) : ExtensibleRecord;
