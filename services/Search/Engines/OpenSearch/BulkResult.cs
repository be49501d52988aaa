namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>
/// The result of a <see cref="BulkOperation"/>. If it is neither written nor rejected, its condition failed.
/// </summary>
/// <param name="IsWritten">Whether the document was changed.</param>
/// <param name="Rejection">The reason why OpenSearch will never take this document, or null.</param>
internal readonly record struct BulkResult(bool IsWritten, Exception? Rejection = null);
