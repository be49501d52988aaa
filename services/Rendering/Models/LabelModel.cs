namespace Broadsheet.Rendering.Models;

/// <summary>A short text.</summary>
internal sealed record LabelModel
{
    /// <summary>The words.</summary>
    public required string Text { get; init; }

    /// <summary>The attributes <c>lang</c> and <c>dir</c>, where needed.</summary>
    public SafeHtml Lang { get; init; }

    /// <summary>The classes that the built-in stylesheet has for it.</summary>
    public string? Class { get; init; }
}
