namespace Broadsheet.Web;

/// <summary>
/// Declares an endpoint that lists people or acts on all entries. A filter for one that it does not have is rejected,
/// because its sender would take the first of all for that person, or lose them all.
/// </summary>
/// <param name="Advice">A sentence that says how to reach one.</param>
public sealed record SingleLookup(string Advice)
{
    // The words with which APIs name a person or a search.
    private static readonly string[] Names =
    [
        "address",
        "author",
        "customer",
        "filter",
        "id",
        "ids",
        "mail",
        "member",
        "name",
        "person",
        "q",
        "query",
        "reader",
        "search",
        "subscriber",
        "text",
        "user",
        "username",
    ];

    /// <summary>Whether a parameter selects by e-mail address, which on any list means one person.</summary>
    internal static bool IsByEmail(string name, string value) =>
        Simplify(name).Contains("email", StringComparison.Ordinal)
        || (
            value.Split('@') is [[_, ..], var host]
            && host.Split('.') is [_, .., [var first, ..]]
            && char.IsLetter(first)
        );

    /// <summary>Whether a parameter such as <c>member_id</c> or <c>filter[name]</c> selects one entry.</summary>
    internal static bool IsSelector(string name)
    {
        var word = Simplify(name.Split('[')[0]);
        return Names.Any(known => word == known || word == known + "id");
    }

    private static string Simplify(string name) => string.Concat(name.Where(char.IsLetter)).ToLowerInvariant();
}
