using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>Records who did what to whose account. The cores add it to the history of the account's tenant.</summary>
internal sealed class AccountAudit(ConsoleAudit audit, SigningKey key)
{
    /// <summary>Records an <see cref="AccountAction"/>.</summary>
    /// <param name="user">Who acted; null on the console's machine.</param>
    /// <param name="action">What they did.</param>
    /// <param name="account">To whom.</param>
    /// <param name="creator">Who made the link that it concerns.</param>
    public void Record(string? user, string action, string account, string? creator = null)
    {
        // Earlier levels would reject the whole claim.
        if (!key.Domain.Has(Feature.Accounts)) return;
        audit.RecordInOrder(user, action, ("account", account), ("creator", creator), ("tenant", CurrentUser.TenantOf(account)));
    }
}
