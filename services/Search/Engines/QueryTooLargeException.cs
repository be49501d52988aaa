namespace Broadsheet.Search.Engines;

/// <summary>The forms of a query's words are more than the engine accepts in one query.</summary>
internal sealed class QueryTooLargeException() : Exception("'q' has too many words; shorten it.");
