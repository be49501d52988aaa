using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Hosting.People;

/// <summary>A person whose data is exported or erased. It has only ids, so it can be kept after the erasure.</summary>
/// <param name="Kind">Tells readers from staff.</param>
/// <param name="Id">The hash of the e-mail address; empty for an account that has lost its address.</param>
/// <param name="AccountId">Id of the member, or for staff the same as the id; empty without an account.</param>
public sealed record DataSubject(PersonKind Kind, string Id, string AccountId) : ExtensibleRecord
{
    /// <summary>The id of an e-mail address. Records are stored under it, so it must not change.</summary>
    public static string DeriveId(PersonKind kind, string email) =>
        kind == PersonKind.Staff
            ? Hash(email.Trim().ToUpperInvariant(), bytes: 12)
            : Hash(email.ToLowerInvariant(), bytes: 16);

    public bool HasAddress(string email) => DeriveId(Kind, email) == Id;

    private static string Hash(string text, int bytes) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, bytes);
}
