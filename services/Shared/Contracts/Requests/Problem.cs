namespace Broadsheet.Contracts;

/// <summary>
/// A problem with received input. It is returned as a value, because mistakes of senders are not exceptions.
/// </summary>
/// <param name="Detail">A sentence with the problem and its remedy.</param>
/// <param name="Status">The HTTP status, if the sender waits for an answer.</param>
public sealed record Problem(string Detail, int Status = 400)
{
    /// <summary>Whether reading it took more processor time than one document may take.</summary>
    public bool IsOverBudget { get; init; }

    /// <summary>Whether the answer of another server was too large.</summary>
    public bool IsTooLarge { get; init; }

    /// <summary>Whether another server could not be reached or did not finish its answer.</summary>
    public bool IsUnreachable { get; init; }

    /// <summary>Whether a 404 is about an article that was erased. Only the site's own services learn that.</summary>
    public bool IsErased { get; init; }

    /// <summary>Status that another server answered, if that is the problem.</summary>
    public int? RemoteStatus { get; init; }

    /// <summary>Time for which that server asks for no further requests.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>Further fields of the response, for programs (RFC 9457, section 3.2).</summary>
    public IReadOnlyDictionary<string, object?>? Extensions { get; init; }

    /// <summary>
    /// The stable name of the problem. Set it with <see cref="WithCode"/> if a form can meet it, and give it a text
    /// under the key <c>problem.CODE</c>.
    /// </summary>
    public string? Code { get; init; }

    /// <summary>The values for the placeholders of that text.</summary>
    public IReadOnlyDictionary<string, object?>? Arguments { get; init; }

    /// <summary>The path of the field at fault, such as <c>menu[2].address</c>.</summary>
    public string? Field { get; init; }

    public Problem WithCode(string code, params (string Name, object? Value)[] arguments) =>
        this with
        {
            Code = code,
            Arguments = arguments is [] ? null : arguments.ToDictionary(),
        };

    /// <summary>Names the field at fault, or one that contains it.</summary>
    public Problem At(string field) =>
        this with
        {
            Field = Field is null or ['[', ..] ? field + Field : $"{field}.{Field}",
        };

    /// <summary>Names the entry of a list, in the detail too.</summary>
    public Problem InEntry(int index) => Prefix($"number {index + 1}: ").At($"[{index}]");

    public Problem Prefix(string words) => this with { Detail = words + Detail };

    public override string ToString() => Detail;
}
