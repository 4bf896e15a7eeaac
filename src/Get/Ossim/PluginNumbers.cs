using System.Globalization;
using System.Text;

namespace Massif.Get.Ossim;

/// <summary>Names and numbers of protocols and ports, as far as devices write the one for the other; and numbers of attacks.</summary>
internal static class PluginNumbers
{
    // IANA, Service Name and Transport Protocol Port Number Registry; "www" and some others are names of Cisco and Debian.
    private static readonly Dictionary<string, string> Ports = new(StringComparer.OrdinalIgnoreCase)
    {
        ["ftp-data"] = "20",
        ["ftp"] = "21",
        ["ssh"] = "22",
        ["telnet"] = "23",
        ["smtp"] = "25",
        ["tacacs"] = "49",
        ["domain"] = "53",
        ["bootps"] = "67",
        ["bootpc"] = "68",
        ["tftp"] = "69",
        ["http"] = "80",
        ["www"] = "80",
        ["kerberos"] = "88",
        ["pop3"] = "110",
        ["sunrpc"] = "111",
        ["ntp"] = "123",
        ["netbios-ns"] = "137",
        ["netbios-dgm"] = "138",
        ["netbios-ssn"] = "139",
        ["imap"] = "143",
        ["snmp"] = "161",
        ["snmptrap"] = "162",
        ["bgp"] = "179",
        ["ldap"] = "389",
        ["https"] = "443",
        ["microsoft-ds"] = "445",
        ["isakmp"] = "500",
        ["syslog"] = "514",
        ["ldaps"] = "636",
        ["imaps"] = "993",
        ["pop3s"] = "995",
        ["ms-sql-s"] = "1433",
        ["sqlnet"] = "1521",
        ["mysql"] = "3306",
        ["ms-wbt-server"] = "3389",
        ["sip"] = "5060",
        ["postgresql"] = "5432",
    };

    /// <summary>Returns the number of a port; the text itself if it is unknown.</summary>
    public static string PortOf(string text) => Ports.GetValueOrDefault(text, text);

    /// <summary>Returns the name of a protocol in lower case.</summary>
    public static string ProtocolOf(string text) => text switch
    {
        "1" => "icmp",
        "6" => "tcp",
        "17" => "udp",
        _ => text.ToLowerInvariant(),
    };

    /// <summary>Returns the number that OSSIM has for a signature of McAfee IntruShield; null if the attack has no number.</summary>
    /// <param name="attack">The number of the attack, in hexadecimal digits.</param>
    /// <param name="signature">The name of the signature.</param>
    public static string? IntrushieldOf(string attack, string signature)
    {
        var digits = attack.AsSpan(attack.StartsWith("0x", StringComparison.OrdinalIgnoreCase) ? 2 : 0);
        if (!uint.TryParse(digits, NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var number)) return null;
        var name = Encoding.UTF8.GetBytes(signature.Replace('-', ':'));
        var rest = Math.Abs(PythonHashOf(name) % 10_000_000) + (number / 256);
        return $"{name.Sum(one => one) % 10}{rest}".TrimStart('0');
    }

    // The hash of a text in Python 2 with 64 bits.
    private static long PythonHashOf(byte[] text) =>
        text.Length == 0 ? 0 : text.Aggregate((long)text[0] << 7, static (hash, one) => unchecked(hash * 1_000_003) ^ one) ^ text.Length;
}
