using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using CsCheck;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>Searches sequences of changes that lift no restriction and add nothing to a teaser for a leak.</summary>
public sealed class RestrictionModelTests
{
    private static readonly Gen<TextChange> Changes = Gen.OneOf<TextChange>(
        Gen.Int[0, 3]
            .Select(place => new TextChange($"without picture {place}", sent =>
                sent with
                {
                    Pictures = [.. sent.Pictures!.Where((_, at) => at != place)],
                }
            )),
        Gen.Int[1, 4]
            .Select(place => new TextChange($"with picture {place} first", sent =>
                sent with
                {
                    Pictures = [.. sent.Pictures!.Skip(place), .. sent.Pictures!.Take(place)],
                }
            )),
        Gen.OneOf(RestrictedStory.Photos)
            .Select(picture => new TextChange($"without {picture.Caption} in the text", sent =>
                sent with
                {
                    Body = BodyPictures.Remove(sent.Body!, picture.Address),
                }
            )),
        Gen.OneOf(Paywall.Marker, "<p>Open</p>", "<p>secret</p>")
            .Select(block => new TextChange($"without {block}", sent =>
                sent with
                {
                    Body = sent.Body!.Replace(block, ""),
                }
            )),
        Gen.Const(new TextChange("as at first", _ => RestrictedStory.First))
    );

    private static readonly Gen<StoryStep> Steps = Gen.OneOf<StoryStep>(
        Gen.OneOf(RestrictedStory.Photos)
            .Select(picture => new StoryStep($"kill {picture.Caption}", story => story.Kill(picture))),
        Send("post", (story, index, sent) => story.Post(index, sent)),
        Send("translate", (story, index, sent) => story.Translate(index, sent)),
        Send("edit", (story, index, sent) => story.Patch(index, new { sent.Body, sent.Pictures })),
        Send("schedule", (story, index, sent) => story.Patch(index, new { sent.Body, sent.Pictures }, true))
    );

    // CsCheck applies a seed only to the first sample. Run a failed one with a higher iter to have it shrunk.
    [Fact]
    public void No_edits_picture_kills_and_translations_show_restricted_content_in_public()
    {
        foreach (var number in Enumerable.Range(0, TestLevel.IsQuick ? 40 : 200))
            Steps
                .Array[1, 15]
                .Sample(Run, seed: new PCG(1, (ulong)number).ToString(), iter: 1, threads: 1, print: steps =>
                    string.Join('\n', steps.Select(step => step.Name))
                );
    }

    private static void Run(StoryStep[] steps)
    {
        var story = new RestrictedStory();
        foreach (var step in steps)
        {
            step.Run(story);
            foreach (var index in Enumerable.Range(0, story.Count))
            {
                Assert.DoesNotContain("secret", story.ReadPublic(index));
                Assert.Contains("secret end", story[index].Body);
            }
        }
    }

    private static Gen<StoryStep> Send(string verb, Action<RestrictedStory, int, ArticleRequest> send) =>
        Gen.Select(Gen.Int[0, 2], Changes, (number, change) =>
            new StoryStep($"{verb} {number} {change.Name}", story =>
                send(story, number % story.Count, change.Apply(story.Read(number % story.Count)))
            )
        );

    private sealed record TextChange(string Name, Func<ArticleRequest, ArticleRequest> Apply);

    private sealed record StoryStep(string Name, Action<RestrictedStory> Run);
}
