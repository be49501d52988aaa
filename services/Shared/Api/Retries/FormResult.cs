using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Api.Retries;

/// <summary>A page that answered a form, sealed with a key that only its browser has.</summary>
/// <param name="Id">Hash of the secret in the page's URL.</param>
/// <param name="Created">Time of the form.</param>
/// <param name="Content">The encrypted page and its authentication tag, in Base64.</param>
internal sealed record FormResult(string Id, DateTimeOffset Created, string Content) : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<FormResult, DateTimeOffset> ByCreated = new(result => result.Created);

    // The site cannot read them, and they expire in minutes.
    public static readonly DocumentSchema<FormResult> Schema = new("formResults", [ByCreated])
    {
        Holds = HeldData.None,
        IsBackedUp = false,
    };
}
