namespace Broadsheet.Search.Engines;

/// <summary>The search engine cannot be used at the moment.</summary>
/// <param name="message">A sentence for the health report, which anyone may read. It names no host and no user.</param>
/// <param name="details">The error itself, for the log.</param>
internal sealed class EngineUnavailableException(string message, string? details = null) : Exception(message)
{
    /// <summary>The error itself, for the log.</summary>
    public string? Details => details;
}
