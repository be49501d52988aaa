namespace Broadsheet.Contracts;

/// <summary>A scheduled change and the fields that it sets. It has a problem if it was stopped.</summary>
public sealed record ListedPlan(
    string Id,
    DateTimeOffset Time,
    string? By,
    string? Note,
    IReadOnlyList<string> Changes,
    string Headline,
    string? Problem
);
