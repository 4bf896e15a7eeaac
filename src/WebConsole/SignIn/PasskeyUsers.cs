using Microsoft.AspNetCore.Identity;

namespace Massif.WebConsole.SignIn;

/// <summary>Shows the accounts to the passkey handler of ASP.NET Core Identity, which only reads them.</summary>
internal sealed class PasskeyUsers(AccountStore accounts) : IUserPasskeyStore<Account>
{
    /// <inheritdoc />
    public Task<Account?> FindByIdAsync(string userId, CancellationToken cancellationToken) =>
        Task.FromResult(accounts.All.FirstOrDefault(account => account.Id == userId));

    /// <inheritdoc />
    public Task<string> GetUserIdAsync(Account user, CancellationToken cancellationToken) => Task.FromResult(user.Id);

    /// <inheritdoc />
    public Task<Account?> FindByPasskeyIdAsync(byte[] credentialId, CancellationToken cancellationToken) =>
        Task.FromResult(accounts.All.FirstOrDefault(account => account.Passkeys.Any(key => key.Id.SequenceEqual(credentialId))));

    /// <inheritdoc />
    public Task<IList<UserPasskeyInfo>> GetPasskeysAsync(Account user, CancellationToken cancellationToken) =>
        Task.FromResult<IList<UserPasskeyInfo>>([.. user.Passkeys.Select(InfoOf)]);

    /// <inheritdoc />
    public Task<UserPasskeyInfo?> FindPasskeyAsync(Account user, byte[] credentialId, CancellationToken cancellationToken) =>
        Task.FromResult(user.Passkeys.Where(key => key.Id.SequenceEqual(credentialId)).Select(InfoOf).FirstOrDefault());

    /// <inheritdoc />
    public void Dispose()
    {
        // It holds nothing.
    }

    Task IUserPasskeyStore<Account>.AddOrUpdatePasskeyAsync(Account user, UserPasskeyInfo passkey, CancellationToken cancellationToken) =>
        throw ReadOnly();

    Task IUserPasskeyStore<Account>.RemovePasskeyAsync(Account user, byte[] credentialId, CancellationToken cancellationToken) =>
        throw ReadOnly();

    Task<string?> IUserStore<Account>.GetUserNameAsync(Account user, CancellationToken cancellationToken) => throw ReadOnly();

    Task IUserStore<Account>.SetUserNameAsync(Account user, string? userName, CancellationToken cancellationToken) => throw ReadOnly();

    Task<string?> IUserStore<Account>.GetNormalizedUserNameAsync(Account user, CancellationToken cancellationToken) => throw ReadOnly();

    Task IUserStore<Account>.SetNormalizedUserNameAsync(Account user, string? normalizedName, CancellationToken cancellationToken) =>
        throw ReadOnly();

    Task<IdentityResult> IUserStore<Account>.CreateAsync(Account user, CancellationToken cancellationToken) => throw ReadOnly();

    Task<IdentityResult> IUserStore<Account>.UpdateAsync(Account user, CancellationToken cancellationToken) => throw ReadOnly();

    Task<IdentityResult> IUserStore<Account>.DeleteAsync(Account user, CancellationToken cancellationToken) => throw ReadOnly();

    Task<Account?> IUserStore<Account>.FindByNameAsync(string normalizedUserName, CancellationToken cancellationToken) => throw ReadOnly();

    private static UserPasskeyInfo InfoOf(Passkey key) => new(
        key.Id, key.PublicKey, key.Created, key.Uses, key.Transports, isUserVerified: true, key.MayBeCopied, key.IsCopied, [], []);

    private static NotSupportedException ReadOnly() => new("Accounts are changed in the AccountStore.");
}
