using System.Collections.Immutable;
using System.Text;
using Massif.Query;

namespace Massif.Cep;

/// <summary>The key of an alarm, with its host and account split into what all sensors of Windows write and what only some do.</summary>
/// <remarks>
/// Sysmon writes <c>CORP\ann</c> where event 4688 has <c>ann</c>, and <c>NT AUTHORITY\SYSTEM</c> where it has the computer's account.
/// Shippers differ in the case and the domain of a host. The texts have one character for each byte, and only a to z have a case,
/// because other letters would depend on the runtime's Unicode version.
/// </remarks>
internal sealed class KeySpelling
{
    private const int NetBiosLengthMax = 15;

    private readonly string _hostDomain, _accountDomain, _accountName;
    private readonly bool _isComputerAccount, _actsAsComputer;

    /// <summary>Reads a key in the form of <see cref="RuleKey"/>.</summary>
    public KeySpelling(ImmutableArray<string> fields, ReadOnlySpan<byte> key)
    {
        var host = "";
        var account = "";
        var others = new StringBuilder();
        foreach (var field in fields)
        {
            var withLength = key[..(1 + key[0])];
            key = key[withLength.Length..];
            if (field == "host.name") host = Lower(withLength[1..]);
            else if (field == "user.name") account = Lower(withLength[1..]);
            else others.Append(Encoding.Latin1.GetString(withLength));
        }

        var shortHost = ShortNameOf(host);
        _hostDomain = host[shortHost.Length..];
        Place = others.Append(shortHost).ToString();

        var backslash = account.LastIndexOf('\\');
        _accountDomain = account[..Math.Max(backslash, 0)];
        _accountName = account[(backslash + 1)..];
        _isComputerAccount = _accountName == $"{shortHost[..Math.Min(shortHost.Length, NetBiosLengthMax)]}$";
        _actsAsComputer = _isComputerAccount
            || _accountName is "system" or "network service"
            || (IsAuthority(_accountDomain) && _accountName != "local service");
    }

    /// <summary>Gets the host's short name and the other fields of the key, which are equal in all spellings.</summary>
    public string Place { get; }

    /// <summary>Gets what all spellings of the account have in common; empty if the key has none.</summary>
    public string Account => _actsAsComputer ? "$" : _accountName;

    /// <summary>Returns whether an alarm whose key has the same place and account also covers this key.</summary>
    public bool IsCoveredBy(KeySpelling alarm, bool joinsRoot)
    {
        if (!AreCompatible(_hostDomain, alarm._hostDomain)) return false;

        // For one command, sudo names the caller, Sysmon names root, and auditd names root or nobody.
        if (joinsRoot) return _accountName is "" or "root" || alarm._accountName is "" or "root" || _accountName == alarm._accountName;

        // Event 4688 does not tell SYSTEM from NETWORK SERVICE by name, and PowerShell's events often name nobody.
        if (_isComputerAccount || alarm._isComputerAccount || _accountName.Length == 0) return true;
        return _accountName == alarm._accountName && AreCompatible(_accountDomain, alarm._accountDomain);
    }

    private static bool AreCompatible(string domain, string other) => domain.Length == 0 || other.Length == 0 || domain == other;

    // An address has no short form.
    private static string ShortNameOf(string host)
    {
        var label = host.Split('.', 2)[0];
        return label.All(char.IsAsciiDigit) ? host : label;
    }

    // Windows translates NT AUTHORITY, for example as NT-AUTORITÄT or AUTORITE NT. Virtual accounts have their own name in both logs.
    private static bool IsAuthority(string domain) =>
        domain is (['n', 't', ' ' or '-', ..] or [.., ' ', 'n', 't']) and not ("nt service" or "nt virtual machine");

    private static string Lower(ReadOnlySpan<byte> text) => Encoding.Latin1.GetString([.. text.ToArray().Select(ByteText.Lower)]);
}
