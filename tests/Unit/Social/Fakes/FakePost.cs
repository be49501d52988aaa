namespace Broadsheet.Tests.Unit.Social.Fakes;

/// <summary>A post on a fake network.</summary>
public sealed record FakePost(string Id, DateTimeOffset Created, string Text)
{
    public byte[]? Picture { get; init; }

    public string? Alt { get; init; }

    /// <summary>Bluesky's whole record.</summary>
    public string? Record { get; init; }

    public bool IsReply { get; init; }
}
