namespace Broadsheet.Newsroom.History;

/// <summary>The message after a form, with its tone: <c>good</c>, <c>warn</c> or <c>bad</c>.</summary>
public sealed record Feedback(string Tone, string Message)
{
    /// <summary>Name of the form that was rejected.</summary>
    public string? Action { get; init; }

    /// <summary>The field that the message is about; null if it is about the whole form.</summary>
    public string? Field { get; init; }

    /// <summary>The fields of that form, so that nothing typed is lost.</summary>
    public IFormCollection? Form { get; init; }

    /// <summary>The value that was sent in a field of a form; null if that form was not rejected.</summary>
    public string? GetTyped(string action, string field) => action == Action ? (string?)Form?[field] : null;
}
