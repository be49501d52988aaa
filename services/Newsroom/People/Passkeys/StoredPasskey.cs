using System.Buffers.Text;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Identity;

namespace Broadsheet.Newsroom.People.Passkeys;

/// <summary>A WebAuthn credential record. Its id is Base64url.</summary>
public sealed record StoredPasskey(
    string CredentialId,
    string Name,
    byte[] PublicKey,
    DateTimeOffset Created,
    long SignCount,
    bool IsBackupEligible,
    bool IsBackedUp
) : ExtensibleRecord
{
    internal static StoredPasskey From(UserPasskeyInfo passkey) =>
        new(
            Base64Url.EncodeToString(passkey.CredentialId),
            passkey.Name ?? "",
            passkey.PublicKey,
            passkey.CreatedAt,
            passkey.SignCount,
            passkey.IsBackupEligible,
            passkey.IsBackedUp
        );

    // Identity requires user verification. No attestation is asked for, so none is stored.
    internal UserPasskeyInfo ToInfo() =>
        new(
            Base64Url.DecodeFromChars(CredentialId),
            PublicKey,
            Created,
            (uint)SignCount,
            transports: null,
            isUserVerified: true,
            IsBackupEligible,
            IsBackedUp,
            attestationObject: [],
            clientDataJson: []
        )
        {
            Name = Name,
        };
}
