using System.Globalization;
using System.Security.Cryptography.X509Certificates;

namespace Massif.Domain;

/// <summary>When the certificate of an operator ends. Only people can renew it, so they are told early.</summary>
public static class OperatorCertificate
{
    /// <summary>Days before the end from which on there are warnings.</summary>
    public const int WarningDays = 30;

    /// <summary>Returns the whole days until a certificate ends; negative after the end.</summary>
    public static int DaysLeft(DateTime endUtc, DateTimeOffset now) => (int)Math.Floor((endUtc - now.UtcDateTime).TotalDays);

    /// <summary>Returns the warning for an operator; null while there is enough time.</summary>
    public static string? Warning(string id, X509Certificate2 certificate, DateTimeOffset now)
    {
        var end = certificate.NotAfter.ToUniversalTime();
        var days = DaysLeft(end, now);
        return days >= WarningDays ? null : string.Create(
            CultureInfo.InvariantCulture,
            $"the certificate of operator \"{id}\" expires on {end:yyyy-MM-dd}, in {days} days; " +
            $"renew it on the machine that has ca.key: massif renew DIR {id}");
    }
}
