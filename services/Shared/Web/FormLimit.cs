namespace Broadsheet.Web;

/// <summary>
/// Size limit of a form on the operators' pages, and whether it may upload a file. Metadata of the form's endpoint.
/// </summary>
/// <param name="Bytes">Largest body in bytes.</param>
/// <param name="TakesFile">Whether the form may be <c>multipart/form-data</c>.</param>
public sealed record FormLimit(int Bytes, bool TakesFile = false)
{
    public int MaxFields { get; init; } = 64;

    /// <summary>The sign-in form, which has only a key.</summary>
    public static readonly FormLimit SignIn = new(4 * 1024);

    /// <summary>A request to the hub, which has two addresses and a secret.</summary>
    public static readonly FormLimit Subscription = new(8 * 1024);

    /// <summary>Forms without a file. The largest has a source's settings with all rules and addresses.</summary>
    public static readonly FormLimit Fields = new(256 * 1024);
}
