using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Sources;

/// <summary>An article that was accepted from a source.</summary>
internal sealed record RecentArticle(string Id, string Headline, DateTimeOffset At) : ExtensibleRecord;
