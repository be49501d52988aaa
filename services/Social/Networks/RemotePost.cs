namespace Broadsheet.Social.Networks;

/// <summary>A post that a network has.</summary>
internal sealed record RemotePost(string Id, string Url) : ExtensibleRecord
{
    public bool IsReply { get; init; }

    /// <summary>The <see cref="PostPicture.Key"/> of its picture; null without one, or if that is not known.</summary>
    public string? PictureKey { get; init; }

    /// <summary>Mastodon's id of that picture, which an edit must name to keep it.</summary>
    public string? MediaId { get; init; }

    /// <summary>A hash of its text, if it was found after a gap.</summary>
    public string? TextHash { get; init; }
}
