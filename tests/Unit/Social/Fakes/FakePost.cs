namespace Broadsheet.Tests.Unit.Social.Fakes;

/// <summary>A post on a fake network.</summary>
public sealed record FakePost(string Id, DateTimeOffset Created, string Text)
{
    public byte[]? Picture { get; init; }

    public string? Alt { get; init; }

    /// <summary>Mastodon's <c>sensitive</c>, or Telegram's spoiler.</summary>
    public bool IsCovered { get; init; }

    /// <summary>Mastodon's <c>spoiler_text</c>.</summary>
    public string Warning { get; init; } = "";

    /// <summary>Bluesky's whole record.</summary>
    public string? Record { get; init; }

    public bool IsReply { get; init; }
}
