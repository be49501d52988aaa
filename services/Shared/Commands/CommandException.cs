namespace Broadsheet.Commands;

/// <summary>A command cannot go on. The message is a sentence for the operator.</summary>
internal sealed class CommandException(string message) : Exception(message)
{
    /// <summary>The status with which the site rejected a request; null for other failures.</summary>
    public int? Status { get; init; }

    /// <summary>Whether a request got no response at all.</summary>
    public bool IsUnreachable { get; init; }
}
