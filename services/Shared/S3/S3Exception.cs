namespace Broadsheet.S3;

/// <summary>S3 cannot be used. The message is a sentence for the operator, and has no secret.</summary>
/// <param name="message">The cause and what to do.</param>
/// <param name="summary">The same without names of buckets and hosts, if the message has any.</param>
public sealed class S3Exception(string message, string? summary = null) : Exception(message)
{
    /// <summary>The cause without names of buckets and hosts, for responses that anyone may read.</summary>
    public string Summary { get; } = summary ?? message;
}
