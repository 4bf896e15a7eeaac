using System.Net;
using System.Text.RegularExpressions;
using Massif.Contracts;

namespace Massif.Outputs.Notifications.Mail;

/// <summary>The names that a mail server gets. It may reject any that is not fully qualified (RFC 5321 section 2.3.5).</summary>
internal static partial class MailNames
{
    /// <summary>Returns the name for EHLO: that of the machine, or else the address from which it connects.</summary>
    public static string Greeting(string machine, IPAddress local)
    {
        if (IsFull(machine)) return machine;
        var bare = new IPAddress(local.GetAddressBytes()); // Without the scope.
        return (bare.IsIPv4MappedToIPv6 ? bare.MapToIPv4() : bare).ToString(); // MailKit makes the literal.
    }

    /// <summary>Returns the address of the sender. Providers accept only that of the user who has signed in.</summary>
    public static string Sender(MailOptions options, string machine)
    {
        if (options.Sender is { } sender) return sender;
        if (options.UserName is { } user && MailAddresses.IsValid(user) && IsFull(DomainOf(user))) return user;
        return $"massif@{options.Addresses.Select(DomainOf).Prepend(machine).FirstOrDefault(IsFull) ?? "localhost.localdomain"}";
    }

    public static string DomainOf(string address) => address[(address.IndexOf('@', StringComparison.Ordinal) + 1)..];

    private static bool IsFull(string name) => FullName().IsMatch(name) && !name.StartsWith("localhost.", StringComparison.Ordinal);

    [GeneratedRegex(@"^(?:[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?\.)+[A-Za-z](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?\z")]
    private static partial Regex FullName();
}
