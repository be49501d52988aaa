using Broadsheet.Contracts;
using Broadsheet.Site.Legal;

namespace Broadsheet.Site.Newsletters;

/// <summary>Asks Rendering for a message with the stories as readers get them now.</summary>
/// <param name="Kind">The kind of message.</param>
/// <param name="Language">Language of the edition.</param>
/// <param name="Newsletters">Id of its newsletter, or of those that are to be confirmed.</param>
/// <param name="ArticleIds">Its stories.</param>
/// <param name="Token">The secret in its links, or a placeholder for it; null for a notification.</param>
public sealed record MessageOrder(
    MessageKind Kind,
    string Language,
    IReadOnlyList<string> Newsletters,
    IReadOnlyList<string> ArticleIds,
    string? Token
)
{
    /// <summary>Rendering's endpoint. It answers 404 if none of the stories may be sent.</summary>
    public const string RenderPath = "/render/message";

    /// <summary>The most stories of a digest.</summary>
    public const int MaxStories = 20;

    /// <summary>For a correction, the time at which its story was first sent.</summary>
    public DateTimeOffset? FirstSent { get; init; }

    /// <summary>The recipient's access levels. Without a matching one, a restricted story has only its teaser.</summary>
    public IReadOnlyList<string> Levels { get; init; } = [];

    /// <summary>For a correction, the fingerprint of its <see cref="CorrectionKey"/>; null for the latest.</summary>
    public string? Fingerprint { get; init; }

    /// <summary>The time of the correction's note, which finds it if it has been reworded since.</summary>
    public DateTimeOffset? NoteTime { get; init; }

    /// <summary>For a correction, the time after which the recipient lacks the story's notes.</summary>
    public DateTimeOffset? NotesSince { get; init; }

    /// <summary>The earliest version of the article that may be sent.</summary>
    public int MinVersion { get; init; }

    /// <summary>For a preview, the text that takes the place of the public article.</summary>
    public Article? Draft { get; init; }

    /// <summary>For <see cref="MessageKind.Code"/>, the subject, the code as the summary, and the link.</summary>
    public RenderedMessage? Content { get; init; }

    /// <summary>The cancellation to confirm.</summary>
    public Cancellation? Cancellation { get; init; }
}
