using System.Buffers.Text;
using Broadsheet.Newsroom.People.Passkeys;
using Broadsheet.Stores.Documents;
using Broadsheet.Stores.Sessions;
using Microsoft.AspNetCore.Identity;

namespace Broadsheet.Newsroom.People;

/// <summary>Identity's store of people. The user name is the e-mail address, which never changes.</summary>
internal sealed class PersonStore(DocumentCollection<Person> people)
    : IUserPasswordStore<Person>,
        IUserSecurityStampStore<Person>,
        IUserAuthenticatorKeyStore<Person>,
        IUserTwoFactorRecoveryCodeStore<Person>,
        IUserPasskeyStore<Person>
{
    private static readonly IdentityErrorDescriber Errors = new();

    public async Task<IdentityResult> CreateAsync(Person user, CancellationToken cancellation) =>
        ReferenceEquals(user, await people.UpsertAsync(user.Id, known => known ?? user, cancellation))
            ? IdentityResult.Success
            : IdentityResult.Failed(Errors.DuplicateUserName(user.Email));

    public async Task<IdentityResult> UpdateAsync(Person user, CancellationToken cancellation)
    {
        var read = user.Edits++;
        var stored = await people.ChangeAsync(user.Id, known => known.Edits == read ? user : known, cancellation);
        if (ReferenceEquals(stored, user))
            return IdentityResult.Success;
        user.Edits = read;
        return IdentityResult.Failed(Errors.ConcurrencyFailure());
    }

    public Task<IdentityResult> DeleteAsync(Person user, CancellationToken cancellation) =>
        throw new NotSupportedException("An erasure deletes a person, together with their other data.");

    public Task<Person?> FindByIdAsync(string userId, CancellationToken cancellation) =>
        people.FindAsync(userId, cancellation);

    public Task<Person?> FindByNameAsync(string normalizedUserName, CancellationToken cancellation) =>
        people.FindAsync(Person.DeriveId(normalizedUserName), cancellation);

    public Task<string> GetUserIdAsync(Person user, CancellationToken cancellation) => Task.FromResult(user.Id);

    public Task<string?> GetUserNameAsync(Person user, CancellationToken cancellation) =>
        Task.FromResult<string?>(user.Email);

    public Task SetUserNameAsync(Person user, string? userName, CancellationToken cancellation) =>
        throw new NotSupportedException("The id is derived from the e-mail address.");

    public Task<string?> GetNormalizedUserNameAsync(Person user, CancellationToken cancellation) =>
        Task.FromResult<string?>(user.Email.ToUpperInvariant());

    public Task SetNormalizedUserNameAsync(Person user, string? normalizedName, CancellationToken cancellation) =>
        Task.CompletedTask;

    public Task<string?> GetPasswordHashAsync(Person user, CancellationToken cancellation) =>
        Task.FromResult(user.PasswordHash);

    public Task SetPasswordHashAsync(Person user, string? passwordHash, CancellationToken cancellation) =>
        Task.FromResult(user.PasswordHash = passwordHash);

    public Task<bool> HasPasswordAsync(Person user, CancellationToken cancellation) =>
        Task.FromResult(user.PasswordHash is not null);

    public Task<string?> GetSecurityStampAsync(Person user, CancellationToken cancellation) =>
        Task.FromResult(user.SecurityStamp);

    public Task SetSecurityStampAsync(Person user, string stamp, CancellationToken cancellation) =>
        Task.FromResult(user.SecurityStamp = stamp);

    public Task<string?> GetAuthenticatorKeyAsync(Person user, CancellationToken cancellation) =>
        Task.FromResult(user.AuthenticatorKey);

    public Task SetAuthenticatorKeyAsync(Person user, string key, CancellationToken cancellation) =>
        Task.FromResult(user.AuthenticatorKey = key);

    public Task ReplaceCodesAsync(Person user, IEnumerable<string> recoveryCodes, CancellationToken cancellation) =>
        Task.FromResult(user.RecoveryCodeHashes = [.. recoveryCodes.Select(Tokens.Hash)]);

    public Task<bool> RedeemCodeAsync(Person user, string code, CancellationToken cancellation)
    {
        var before = user.RecoveryCodeHashes;
        user.RecoveryCodeHashes = [.. before.Except([Tokens.Hash(code)])];
        return Task.FromResult(user.RecoveryCodeHashes.Count < before.Count);
    }

    public Task<int> CountCodesAsync(Person user, CancellationToken cancellation) =>
        Task.FromResult(user.RecoveryCodeHashes.Count);

    public Task AddOrUpdatePasskeyAsync(Person user, UserPasskeyInfo passkey, CancellationToken cancellation) =>
        Task.FromResult(user.Passkeys = [.. ListOthers(user, passkey.CredentialId), StoredPasskey.From(passkey)]);

    public Task RemovePasskeyAsync(Person user, byte[] credentialId, CancellationToken cancellation) =>
        Task.FromResult(user.Passkeys = [.. ListOthers(user, credentialId)]);

    public Task<IList<UserPasskeyInfo>> GetPasskeysAsync(Person user, CancellationToken cancellation) =>
        Task.FromResult<IList<UserPasskeyInfo>>([.. user.Passkeys.Select(passkey => passkey.ToInfo())]);

    public Task<UserPasskeyInfo?> FindPasskeyAsync(Person user, byte[] credentialId, CancellationToken cancellation) =>
        Task.FromResult(Find(user, credentialId)?.ToInfo());

    public async Task<Person?> FindByPasskeyIdAsync(byte[] credentialId, CancellationToken cancellation) =>
        (await people.ScanAsync(cancellation)).FirstOrDefault(person => Find(person, credentialId) is not null);

    public void Dispose() { }

    private static StoredPasskey? Find(Person user, byte[] credentialId) =>
        user.Passkeys.FirstOrDefault(passkey => passkey.CredentialId == Base64Url.EncodeToString(credentialId));

    private static IEnumerable<StoredPasskey> ListOthers(Person user, byte[] credentialId) =>
        user.Passkeys.Where(passkey => passkey.CredentialId != Base64Url.EncodeToString(credentialId));
}
