using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Exports;

/// <summary>A draft or an item in review.</summary>
/// <param name="Headline">Its headline.</param>
/// <param name="Article">Its content; null if that cannot be read as an article.</param>
/// <param name="Note">Its line in the report; null if it needs none.</param>
internal sealed record WaitingText(string Headline, Article? Article, string? Note);
