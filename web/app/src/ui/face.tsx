/** Changes the picture of the user or of a group. */

import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { ApiError } from '../model/api.js';
import { faceOf, setFace, type Owner } from '../model/faces.js';
import { faceFrom } from '../model/pictures.js';
import { say } from '../model/voice.js';
import { t } from '../model/words.js';
import { useAddress } from './blob-address.js';
import { Form, FormDialog, useAttempts } from './forms.js';
import { Avatar } from './parts.js';

interface Props {
  of: Owner;
  name: string;
}

export function ChangeFace(props: Props): JSX.Element {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" class="link" onClick={() => setOpen(true)}>
        {t(faceOf(props.of) === undefined ? 'face-add' : 'face-change')}
      </button>
      {isOpen && <FaceDialog {...props} close={() => setOpen(false)} />}
    </>
  );
}

function FaceDialog({ of, name, close }: Props & { close: () => void }): JSX.Element {
  const attempts = useAttempts();
  const [chosen, setChosen] = useState<Blob>();
  const preview = useAddress(chosen);
  const isGroup = 'group' in of;
  const choose = async (file: File | undefined): Promise<void> => {
    if (!file) return;
    const face = await faceFrom(file);
    if (!face) throw new ApiError('no_picture', t('face-unreadable'));
    setChosen(face);
  };
  const save = async (face: Blob | null): Promise<void> => {
    await setFace(of, face);
    close();
    say(t(face ? 'face-saved' : 'face-removed'));
  };
  return (
    <FormDialog title={t(isGroup ? 'face-of-group' : 'face-own')} close={close}>
      <Form attempts={attempts} submit={async () => chosen && save(chosen)}>
        <div class="face-choice">
          {preview === undefined ? (
            <Avatar name={name} of={of} size="xl" group={isGroup} />
          ) : (
            <span class={`avatar avatar-xl${isGroup ? ' avatar-group' : ''}`}>
              <img src={preview} alt={t('face-preview')} />
            </span>
          )}
          <label class="button button-quiet">
            {t('face-choose')}
            <input class="unseen" type="file" accept="image/*" onChange={({ currentTarget }) => attempts.attempt(() => choose(currentTarget.files?.[0]))} />
          </label>
        </div>
        <p class="form-note">{t(isGroup ? 'face-group-note' : 'face-own-note')}</p>
        <div class="dialog-buttons">
          {faceOf(of) !== undefined && (
            <button type="button" class="button button-quiet is-danger" onClick={() => attempts.attempt(() => save(null))}>
              {t('face-remove')}
            </button>
          )}
          <button type="submit" class="button" disabled={!chosen}>
            {t('save')}
          </button>
        </div>
      </Form>
    </FormDialog>
  );
}
