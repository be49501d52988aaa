namespace Broadsheet.Rendering.Models;

/// <summary>The reason why a URL has no other page.</summary>
internal sealed record MessageModel
{
    /// <summary>Such as “Page not found”.</summary>
    public required string Title { get; init; }

    /// <summary>An explanation, or the editors' note about a withdrawal. Required.</summary>
    public required string Text { get; init; }

    /// <summary>The newest headlines.</summary>
    public BandModel? Newest { get; init; }

    /// <summary>The HTTP status: 400, 404, 410 after a withdrawal, or 451 after a legal demand.</summary>
    public int? Status { get; init; }
}
