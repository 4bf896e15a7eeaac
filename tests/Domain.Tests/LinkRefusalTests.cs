namespace Massif.Domain.Tests;

public sealed class LinkRefusalTests
{
    [Fact]
    public void Each_reason_has_words_of_its_own()
    {
        var reasons = Enum.GetValues<LinkRefusal>();
        string[] said = [.. reasons.Select(reason => reason.WhatHappened())];
        Assert.Equal(said.Length, said.Distinct().Count());
        Assert.DoesNotContain(((LinkRefusal)255).WhatHappened(), said);
        Assert.Equal("it presented a certificate from another domain", LinkRefusal.AnotherDomain.WhatHappened());
    }
}
