namespace Broadsheet.Publication.Fronts;

/// <summary>Confirms or rewords a slot's own headline, in the draft and in the live and scheduled launches.</summary>
internal sealed record FrontHeadlineRequest
{
    /// <summary>Id of the slot's article.</summary>
    public string? ArticleId { get; init; }

    /// <summary>The slot's present headline. Slots with other words stay as they are.</summary>
    public string? Replaces { get; init; }

    /// <summary>The new headline, as plain text. Leave it out to confirm the present one.</summary>
    public string? Headline { get; init; }
}
