namespace Massif.WebConsole;

/// <summary>What pages about people need. Only a console for a team has it.</summary>
/// <param name="People">Who may do what.</param>
/// <param name="Accounts">How people sign in.</param>
/// <param name="Sessions">Who is signed in.</param>
/// <param name="Links">One-time links.</param>
/// <param name="Passwords">Hashes of passwords.</param>
/// <param name="Audit">Records changes of accounts.</param>
internal sealed record TeamParts(
    PeopleWatch People, AccountStore Accounts, Sessions Sessions, OneTimeLinks Links, Passwords Passwords, AccountAudit Audit)
{
    /// <summary>Raised when anything of it changes.</summary>
    public event Action Changed
    {
        add
        {
            People.Changed += value;
            Accounts.Changed += value;
            Sessions.Changed += value;
            Links.Changed += value;
        }

        remove
        {
            People.Changed -= value;
            Accounts.Changed -= value;
            Sessions.Changed -= value;
            Links.Changed -= value;
        }
    }
}
