namespace Massif.Tests.Support;

/// <summary>
/// A test that needs rsyslog with modules that Debian has in packages of their own. If one is missing, the test is skipped; in CI a
/// skipped test is a failure.
/// </summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class RsyslogFactAttribute : FactAttribute
{
    /// <param name="packages">rsyslog-gnutls, rsyslog-openssl, rsyslog-relp.</param>
    public RsyslogFactAttribute(params string[] packages)
    {
        var folders = Directory.Exists("/usr/lib") ? Directory.GetDirectories("/usr/lib", "*-linux-gnu") : [];
        foreach (var package in packages)
        {
            var module = package switch { "rsyslog-relp" => "omrelp.so", "rsyslog-openssl" => "lmnsd_ossl.so", _ => "lmnsd_gtls.so" };
            if (!folders.Any(folder => File.Exists(Path.Combine(folder, "rsyslog", module)))) Skip = $"{package} is not installed";
        }
    }
}
