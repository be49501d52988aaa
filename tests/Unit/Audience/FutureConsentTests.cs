using Broadsheet.Audience.Readers;
using Xunit;

namespace Broadsheet.Tests.Unit.Audience;

/// <summary>A reader's choice was recorded while the clock was a day ahead.</summary>
public sealed class FutureConsentTests
{
    private static readonly DateTimeOffset Now = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset Tomorrow = Now.AddDays(1);
    private static readonly Reader Subscriber = Reader
        .Create("ada@example.org", "en", Tomorrow)
        .Choose([Choice.Yes("daily", ConsentOrigin.Confirmation, Tomorrow)], Tomorrow);

    [Theory]
    [InlineData("daily", 0)]
    [InlineData(Choice.All, 0)]
    [InlineData("daily", 10)]
    public void An_opt_out_ends_the_newsletter_and_a_restore_does_not_undo_it(string newsletter, int minutesAgo)
    {
        var left = Subscriber.Choose([Choice.No(newsletter, ConsentOrigin.Api, Now.AddMinutes(-minutesAgo))], Now);

        Assert.False(left.Gets("daily"));
        Assert.Same(left, ReaderMerge.Merge(left, Subscriber));
        Assert.Same(left, ReaderMerge.Merge(Subscriber, left));
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(10, false)]
    public void Only_a_yes_that_is_given_now_replaces_an_opt_out(int minutesAgo, bool isSubscribed)
    {
        var left = Subscriber.Choose([Choice.No("daily", ConsentOrigin.Link, Tomorrow)], Tomorrow);

        var after = left.Choose([Choice.Yes("daily", ConsentOrigin.Api, Now.AddMinutes(-minutesAgo))], Now);

        Assert.Equal(isSubscribed, after.Gets("daily"));
    }
}
