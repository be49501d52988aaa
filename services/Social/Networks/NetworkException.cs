namespace Broadsheet.Social.Networks;

/// <summary>A request to a social network has failed. Editors read the message, which never has the token.</summary>
internal sealed class NetworkException(NetworkFault fault, string message) : Exception(message)
{
    public NetworkFault Fault => fault;

    /// <summary>The status of a response.</summary>
    public int? Status { get; init; }

    /// <summary>The end of a rate limit.</summary>
    public DateTimeOffset? RetryAt { get; init; }

    /// <summary>Whether the network has objected to the content.</summary>
    public bool IsAboutContent => Status is 400 or 413 or 415 or 422;

    /// <summary>Telegram and Bluesky answer most errors with status 400, so only their words tell them apart.</summary>
    public bool Says(string words) =>
        fault == NetworkFault.Rejected && Message.Contains(words, StringComparison.OrdinalIgnoreCase);
}
