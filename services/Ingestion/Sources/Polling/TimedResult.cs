using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>Result of reading a document, and the processor time that it took.</summary>
internal readonly record struct TimedResult<T>(Result<T> Result, TimeSpan Spent)
    where T : class;
